/** A room in the index. An entry from a stored segment decodes its `Sleeper` only when that is needed. */
import { decodeBody, encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { accountsOf, statusOf } from "../../../protocol/Listing.ts"
import type { Mark, Sleeper } from "../../../protocol/Sleeper.ts"
import { hash } from "../../data/StateHash.ts"

export interface IndexEntry {
  readonly room: RoomId
  /** The file that holds it, or null until that is written. */
  readonly file: string | null
  readonly hash: number
  readonly version: number
  readonly oldestVersion: number
  /** Infinity if only a client wakes the room. */
  readonly wakeAtMs: number
  readonly endedAtMs: number | null
  /** What the room can be looked up by: its accounts, and its status unless that is `asleep`. */
  readonly terms: ReadonlyArray<number>
  /** The `Sleeper`, or the bytes that hold it from `start` to `end`. */
  record: Sleeper | Uint8Array
  readonly start: number
  readonly end: number
}

/** Replaces the `hash` of a stored entry whose file was found damaged, so that the next start reads that file. */
export const damagedHash = -1

export const hashOf = ({ ended, reign, room, seed, seq, version }: Mark): number =>
  hash([room, reign.epoch, reign.host, seq, seed, version, ended === true])

/** Terms can collide, so each result of a lookup has to be checked. V8 stores 30 bits without an allocation. */
export const termOf = (text: string): number => hash(text) >>> 2

const termsOf = ({ listing }: Sleeper): ReadonlyArray<number> => {
  if (listing === null) return []
  const status = statusOf(listing, false)
  return [...new Set([...accountsOf(listing), ...status === "asleep" ? [] : [status]].map(termOf))]
}

export const entryOf = (sleeper: Sleeper, file: string | null): IndexEntry => ({
  room: sleeper.room,
  file,
  hash: hashOf(sleeper),
  version: sleeper.version,
  oldestVersion: sleeper.oldestVersion,
  wakeAtMs: sleeper.listing?.wakeAtMs ?? Infinity,
  endedAtMs: sleeper.ended === true ? sleeper.savedAtMs : null,
  terms: termsOf(sleeper),
  record: sleeper,
  start: 0,
  end: 0
})

export const bytesOf = ({ end, record, start }: IndexEntry): Uint8Array =>
  record instanceof Uint8Array ? record.subarray(start, end) : encodeBody(record, "msgpack")

/** Always the same object. It was validated before it entered the index, and a segment has checksums. */
export const sleeperOf = (entry: IndexEntry): Sleeper => {
  if (entry.record instanceof Uint8Array) entry.record = decodeBody(bytesOf(entry)) as Sleeper
  return entry.record
}
