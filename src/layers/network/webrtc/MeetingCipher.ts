/** Encodes, pads and encrypts meeting messages. */
import * as Envelope from "../../../core/network/noise/Envelope.ts"
import { viewOf } from "../../../core/network/udp/Packet.ts"
import { encodeFrame, lengthBytes } from "../../../protocol/Frame.ts"
import { MeetingMessage, sealedBytesMax } from "../../../protocol/Meeting.ts"
import { bodyReader } from "../../../protocol/Reading.ts"

/** Messages are padded to a multiple of this size, which hides the length of names. */
const blockBytes = 768

const read = bodyReader(MeetingMessage)

export const make = (key: Uint8Array, randomBytes: (length: number) => Uint8Array) => ({
  seal: (message: MeetingMessage): Uint8Array => {
    const frame = encodeFrame(message, "msgpack")
    const padded = new Uint8Array(Math.ceil(frame.length / blockBytes) * blockBytes)
    padded.set(frame)
    return Envelope.seal(key, padded, randomBytes)
  },
  /** Returns null unless the message is valid and was sealed with the same key. */
  open: (sealed: Uint8Array): MeetingMessage | null => {
    const padded = sealed.length > sealedBytesMax ? null : Envelope.open(key, sealed)
    if (padded === null || padded.length < lengthBytes) return null
    return read(padded.subarray(lengthBytes, lengthBytes + viewOf(padded).getUint32(0)))
  }
})
