import type { MeetingBody } from "../../../protocol/Meeting.ts"

/** Asks every node to announce itself to the sender, which is not a node. */
export const rollCall: MeetingBody = { _tag: "discovery", datagram: new Uint8Array(0) }

export const isRollCall = (body: MeetingBody): boolean => body._tag === "discovery" && body.datagram.length === 0
