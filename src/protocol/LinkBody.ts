/**
 * Encodes link frames, whose body is normally `[conversation, message]`. Packed events and their acknowledgements are
 * sent every tick and that wrapper would be most of their size, so the body's first byte replaces it.
 */
import type { Conversation, MessageOf } from "./Conversation.ts"
import { decodeBody, encodeFrame, type Format, formatHolds, formatPacked, formatPackedAsking, framed } from "./Frame.ts"

/** Encodes a message as a complete frame. */
export const encodeMessage = <C extends Conversation>(
  conversation: C,
  message: MessageOf<C>,
  format: Format
): Uint8Array => {
  const said = conversation === "replication" || conversation === "progress"
    ? message as MessageOf<"replication" | "progress">
    : null
  if (said?._tag === "packed") return framed(said.asks ? formatPackedAsking : formatPacked, said.bits)
  return said?._tag === "holds" ? framed(formatHolds, said.bits) : encodeFrame([conversation, message], format)
}

/** Like `decodeBody`: returns plain data that still needs validating, or throws `FrameError`. */
export const decodeLinkBody = (body: Uint8Array): unknown => {
  const asks = body[0] === formatPackedAsking
  if (!asks && body[0] !== formatPacked && body[0] !== formatHolds) return decodeBody(body)
  // Copy the bytes, because the caller may reuse the body's buffer.
  const bits = new Uint8Array(body.length - 1)
  for (let at = 0; at < bits.length; at++) bits[at] = body[at + 1]!
  return body[0] === formatHolds
    ? ["progress", { _tag: "holds", bits }]
    : ["replication", { _tag: "packed", asks, bits }]
}
