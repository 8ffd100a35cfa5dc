/**
 * State records let a node have a room without its rules. A record is an encoded snapshot, or its difference from the
 * previous record's bytes. So it restores exactly what a snapshot would, even if the rules have changed a state in place.
 */
import { type Event, RoomSnapshot } from "../../protocol/Event.ts"
import { bodyBytesMax, encodeBody } from "../../protocol/Frame.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { diff, patch } from "../data/ByteDiff.ts"
import { crc32c } from "../network/udp/Crc32c.ts"
import { hasConsequences } from "./Durability.ts"

/** Plain ticks may be this far ahead of a room's last record. */
export const recordLagMaxMs = 1_000

/** Whether the event may only be stored, or acknowledged, together with a record of the state after it. */
export const needsRecord = (before: RoomSnapshot, event: Pick<Event, "_tag">, after: RoomSnapshot): boolean =>
  event._tag !== "tick" || hasConsequences(before, after)

/** Throws if the state is not plain data. */
export const encodeState = (state: RoomSnapshot): Uint8Array => encodeBody(state, "msgpack")

/** The game's own state is not validated. */
export const decodeState: (bytes: Uint8Array) => RoomSnapshot | null = bodyReader(RoomSnapshot)

export interface StateRecord {
  readonly bytes: Uint8Array
  /** Set if `bytes` is a difference: the checksum of the result. */
  readonly sum?: number
}

const sumOf = (bytes: Uint8Array): number => crc32c(bytes, bytes.length, 0)

/** `base` is the encoded state of the reader's previous record, if it has one. */
export const recordOf = (base: Uint8Array | undefined, encoded: Uint8Array): StateRecord => {
  const bytes = base && diff(base, encoded)
  return bytes ? { bytes, sum: sumOf(encoded) } : { bytes: encoded }
}

/** The encoded state, or null if the record does not follow `base`. */
export const applyRecord = (base: Uint8Array | undefined, { bytes, sum }: StateRecord): Uint8Array | null => {
  if (sum === undefined) return bytes
  const encoded = base && patch(base, bytes, bodyBytesMax)
  return encoded && sumOf(encoded) === sum ? encoded : null
}
