/** Decodes a client's WebSocket messages for the two protocols of the meeting server. It does no I/O. */
import { randomBytes } from "node:crypto"
import { framesSubscription } from "../../../browser/webrtc/Driver.ts"
import { MeetRelay } from "../../../core/network/MeetRelay.ts"
import { FrameRelay, type Limits as FrameLimits } from "../../../core/network/routes/FrameRelay.ts"
import { Witness } from "../../../core/network/Witness.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { readToServer } from "../../../protocol/MeetFrames.ts"
import { ClientMessage, messageBytesMax } from "../../../protocol/Nostr.ts"
import { jsonReader } from "../../../protocol/Reading.ts"
import type { Writer } from "./Backlogs.ts"

export interface Limits extends FrameLimits {
  readonly perSecondMax: number
  readonly signalBytes: number
}

export interface Client extends Writer {
  readonly close: (reason: string) => void
}

export interface Session {
  readonly receive: (data: Uint8Array, isBinary: boolean) => void
  /** Counts a control frame against the rate limit. Returns false once the session has ended. */
  readonly ping: () => boolean
  readonly close: () => void
}

export interface Sessions {
  readonly open: (client: Client, address: string) => Session
  /** Call about once a second. */
  readonly report: () => void
}

const read = jsonReader(ClientMessage, messageBytesMax)

/** The answer that refuses a message. */
export const refusalOf = (data: Uint8Array, reason: string): string => {
  const message = read(data)
  if (message?.[0] === "EVENT") return JSON.stringify(["OK", message[1].id, false, reason])
  return JSON.stringify(message?.[0] === "REQ" ? ["CLOSED", message[1], reason] : ["NOTICE", reason])
}

/** `onLimit` is called with the text of a refusal, or with the name of a quota of frames. */
export const make = (
  limits: Limits,
  nowMs: () => number,
  onLimit: (cause: string, address: string) => void
): Sessions => {
  const relay = new MeetRelay(limits.perSecondMax, limits.signalBytes, onLimit)
  const frames = new FrameRelay(limits, new Witness(randomBytes(16).toString("hex")), onLimit)
  const open = ({ close, isBehind, send }: Client, address: string): Session => {
    const member = frames.open({
      address,
      isBehind,
      send: (message) => send(encodeBody(message, "msgpack")),
      disconnect: (reason) => session.end(reason)
    }, nowMs())
    const session = relay.open(
      {
        send,
        isBehind,
        subscribed: (id, topic) => id === framesSubscription ? member.welcome(topic, nowMs()) : undefined,
        unsubscribed: (id) => id === framesSubscription ? member.close() : undefined,
        ended: close
      },
      address,
      nowMs()
    )
    return {
      receive: (data, isBinary) => {
        if (isBinary) member.receive(() => readToServer(data), nowMs())
        else session.receive(data.length, () => read(data), nowMs())
      },
      ping: () => session.receive(0, () => ["CLOSE", ""], nowMs()),
      close: session.close
    }
  }
  return { open, report: () => frames.report(nowMs()) }
}
