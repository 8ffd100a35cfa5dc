/**
 * Encodes link frames, whose body is normally `[conversation, message]`. Packed events and their acknowledgements are
 * sent every tick and that wrapper would be most of their size, so the body's first byte replaces it.
 */
import { Option } from "effect"
import type { Conversation, MessageOf } from "./Conversation.ts"
import {
  decodeBody,
  encodeBody,
  encodeFrame,
  type Format,
  formatHolds,
  formatPacked,
  formatPackedAsking,
  formatSealed,
  framed
} from "./Frame.ts"
import { fieldsOf } from "./MsgpackField.ts"
import type { Snapshot, SyncState } from "./Replication.ts"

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

type Blocked = Extract<MessageOf<"progress">, { readonly _tag: "blocked" }>
type Carrier = typeof Snapshot.Type | typeof SyncState.Type

/** The message that stands in for one whose room cannot cross a link, and its conversation. Null if it carries no room. */
export const withoutRoom = (message: object): readonly ["progress" | "replication", Blocked] | null => {
  const { _tag, reign, snapshot } = message as Partial<Carrier>
  if ((_tag !== "snapshot" && _tag !== "sync-state") || reign === undefined || snapshot?.room === undefined) return null
  const head = { room: snapshot.room, reign: snapshot.reign, seq: snapshot.seq, seed: snapshot.seed }
  return [_tag === "snapshot" ? "replication" : "progress", { _tag: "blocked", reign, heads: [head] }]
}

/** As much as `withoutRoom` needs of a message that `decodeBody` refuses. */
const envelopeIn = (body: Uint8Array): object => {
  const payload = body.subarray(1)
  if (body[0]! >= formatSealed) return {}
  if (payload[0] === "[".charCodeAt(0)) return JSON.parse(new TextDecoder().decode(payload))[1]
  return {
    ...fieldsOf(payload, ["1"], ["_tag", "reign"]),
    snapshot: fieldsOf(payload, ["1", "snapshot"], ["room", "reign", "seq", "seed"])
  }
}

/** Rules can produce a state that is not plain data. That must cost its room, and not the link. */
const decodeWhole = (body: Uint8Array): unknown => {
  try {
    return decodeBody(body)
  } catch (error) {
    // The round trip subjects the salvaged fields to the usual limits.
    const salvage = Option.liftThrowable(() => decodeBody(encodeBody(withoutRoom(envelopeIn(body)), "msgpack")))
    const frame = Option.getOrNull(salvage())
    if (frame === null) throw error
    return frame
  }
}

/** Like `decodeBody`: returns plain data that still needs validating, or throws `FrameError`. */
export const decodeLinkBody = (body: Uint8Array): unknown => {
  const asks = body[0] === formatPackedAsking
  if (!asks && body[0] !== formatPacked && body[0] !== formatHolds) return decodeWhole(body)
  // Copy the bytes, because the caller may reuse the body's buffer.
  const bits = new Uint8Array(body.length - 1)
  for (let at = 0; at < bits.length; at++) bits[at] = body[at + 1]!
  return body[0] === formatHolds
    ? ["progress", { _tag: "holds", bits }]
    : ["replication", { _tag: "packed", asks, bits }]
}
