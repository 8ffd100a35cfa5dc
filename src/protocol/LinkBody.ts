/**
 * A link frame's body is the pair of conversation and message. Packed events and their acknowledgements come with every tick, and that pair would be most of their
 * bytes: the body's first byte stands for it.
 */
import type { Conversation, MessageOf } from "./Conversation.ts"
import { decodeBody, encodeFrame, type Format, formatHolds, formatPacked, formatPackedAsking, framed } from "./Frame.ts"

/** The whole frame. */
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

/** As `decodeBody`: plain data, still to be validated. Throws `FrameError`. */
export const decodeLinkBody = (body: Uint8Array): unknown => {
  const asks = body[0] === formatPackedAsking
  if (!asks && body[0] !== formatPacked && body[0] !== formatHolds) return decodeBody(body)
  // A copy, since the body is only lent.
  const bits = new Uint8Array(body.length - 1)
  for (let at = 0; at < bits.length; at++) bits[at] = body[at + 1]!
  return body[0] === formatHolds
    ? ["progress", { _tag: "holds", bits }]
    : ["replication", { _tag: "packed", asks, bits }]
}
