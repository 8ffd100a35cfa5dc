/** The packets of a session: a kind, a number, the count of messages received so far, and a payload. */
import { viewOf } from "../udp/Packet.ts"

/** These follow the kinds of a stream's own messages, which a node without sessions sends bare. */
export const PacketKind = {
  /** The numbered message of the stream. */
  message: 6,
  hint: 7,
  /** Its number is the sender's time. Two bytes follow: whether it sees a TURN server on the path, and avoids it. */
  ping: 8,
  /** Repeats the number of a ping. */
  pong: 9,
  /** This path has lost a message. */
  gap: 10,
  /** The sender's tab is closing. */
  goodbye: 11,
  /** The payload is for another node, or from another node. */
  forward: 12,
  forwarded: 13
} as const
export type PacketKind = typeof PacketKind[keyof typeof PacketKind]

export interface Packet {
  readonly kind: number
  readonly number: number
  readonly received: number
  readonly payload: Uint8Array
}

const headerBytes = 9

export const encode = ({ kind, number, payload, received }: Packet): Uint8Array => {
  const bytes = new Uint8Array(headerBytes + payload.length)
  const view = viewOf(bytes)
  bytes[0] = kind
  view.setUint32(1, number)
  view.setUint32(5, received)
  bytes.set(payload, headerBytes)
  return bytes
}

export const decode = (bytes: Uint8Array): Packet | null => {
  if (bytes.length < headerBytes) return null
  const view = viewOf(bytes)
  return {
    kind: bytes[0]!,
    number: view.getUint32(1),
    received: view.getUint32(5),
    payload: bytes.subarray(headerBytes)
  }
}
