/** The messages with which nodes find each other and negotiate WebRTC connections. They always travel encrypted. */
import { Schema } from "effect"
import { Card } from "./Card.ts"
import { announcementBytesMax } from "./Discovery.ts"
import { Count, PeerId } from "./Ids.ts"
import { NetworkReport } from "./NetworkReport.ts"
import { membersMax } from "./Reign.ts"

/**
 * Names one run of a node at the meeting. It is random, and has the form of an address and port in the reserved range
 * 240.0.0.0/4, so that it fits wherever a `Place` does.
 */
export const Endpoint = Schema.String.pipe(Schema.pattern(/^240(?:\.\d{1,3}){3}:\d{1,5}$/))

/** The maximum size of an encrypted message. With its envelope, it fits one data channel message. */
export const sealedBytesMax = 14 * 1024
export const candidatesMax = 24
export const candidateLengthMax = 256

const bytes = (most: number) => Schema.Uint8ArrayFromSelf.pipe(Schema.filter(({ length }) => length <= most))

/**
 * All that one side knows about its end of a connection so far. Each signal repeats the earlier ones, so signals may be
 * lost or reordered.
 */
export const Signal = Schema.TaggedStruct("signal", {
  /** Numbers the connections that the offering side has opened. */
  connection: Count,
  role: Schema.Literal("offer", "answer"),
  /** Empty if the sender cannot use WebRTC. */
  sdp: Schema.String.pipe(Schema.maxLength(6_144)),
  candidates: Schema.Array(Schema.String.pipe(Schema.maxLength(candidateLengthMax))).pipe(
    Schema.maxItems(candidatesMax)
  ),
  /** The session, which outlives its connections. */
  session: Schema.Struct({
    /** The number of the session's first connection. */
    number: Count,
    /** For the first connection, the sender's public key. For a later one, a MAC of its number and description. */
    proof: bytes(32)
  })
})
export type Signal = typeof Signal.Type

export const MeetingBody = Schema.Union(
  Schema.TaggedStruct("discovery", { datagram: bytes(2 * announcementBytesMax) }),
  Signal,
  Schema.TaggedStruct("bid", { card: Card }),
  Schema.TaggedStruct("network", { peerId: PeerId, report: NetworkReport })
)
export type MeetingBody = typeof MeetingBody.Type

export const MeetingMessage = Schema.Struct({
  from: Endpoint,
  /** Null for a broadcast. */
  to: Schema.NullOr(Endpoint),
  /** Counts the sender's messages, so that copies and replays can be dropped. */
  number: Count,
  body: MeetingBody
})
export type MeetingMessage = typeof MeetingMessage.Type

/** An encrypted packet of a session, on its way through another player or `hostless meet`. */
export const Packet = bytes(17 * 1024)

/** A packet with its addressee on the way to the player who forwards it, and with its sender from there on. */
export const Forwarded = Schema.Tuple(Endpoint, Packet)

/** An encrypted message on its way through the mesh. It is forwarded only to endpoints that are not yet `covered`. */
export const MeshEnvelope = Schema.Struct({
  covered: Schema.Array(Endpoint).pipe(Schema.maxItems(membersMax + 1)),
  sealed: bytes(sealedBytesMax)
})
