/** A few seconds of a room as stored in the archive and in replays. Its events stay packed until they are needed. */
import type { Event } from "../../../protocol/Event.ts"
import { type Clock, countMax, type Seq } from "../../../protocol/Ids.ts"
import { eventsPerFrameMax } from "../../../protocol/Replication.ts"
import { type BitReader, BitWriter, readAll, Unreadable } from "../../data/codec/Bits.ts"
import { logsCodec } from "../../data/codec/Logs.ts"
import { readCount, writeCount } from "../../data/codec/Numbers.ts"
import { hashEvery, hashOf, type RecordedGame, withoutSecret, withoutSecrets } from "../../room/Recorded.ts"
import type { RoomState } from "../../room/Room.ts"
import type { EventBatch } from "./EventBatch.ts"

export interface Segment {
  /** The state before the first event. Null if it is the previous segment's final state. */
  readonly from: RoomState | null
  /** The seqs of the first and last events. */
  readonly first: Seq
  readonly last: Seq
  /** The clock and the state hash after the last event. */
  readonly clock: Clock
  readonly hash: number
  /** The state hash after every `hashEvery`th event. Empty for an idle segment, and for one that was read from the log. */
  readonly hashes: ReadonlyArray<number>
  /** `printOf` after each event in an exported replay; otherwise empty. */
  readonly prints: Uint8Array
  readonly bits: Uint8Array
}

const out = new BitWriter()

/** `batch` must have at least one event. With `standsAlone`, even an idle segment gets a snapshot. */
export const of = (game: RecordedGame, batch: EventBatch, standsAlone: boolean): Segment => {
  const { from, isIdle, isNew, to } = batch
  out.clear()
  logsCodec(game.Input).events.write(out, batch.events.map(withoutSecret))
  return {
    from: standsAlone || isNew || !isIdle ? withoutSecrets(from) : null,
    first: from.seq + 1 as Seq,
    last: to.seq,
    clock: to.clock,
    hash: hashOf(to),
    hashes: isIdle || !batch.hasHashes ? [] : batch.hashes,
    prints: new Uint8Array(0),
    bits: out.taken()
  }
}

/** Returns no events if the bits do not decode to the segment's range of seqs. */
export const eventsOf = (game: RecordedGame, { bits, first, last }: Segment): ReadonlyArray<Event> => {
  const events = readAll(bits, (from) => logsCodec(game.Input).events.read(from, first))
  return events instanceof Unreadable || events.at(-1)!.seq !== last ? [] : events
}

/** The state hash after event `seq`, if it is stored. */
export const hashAt = ({ first, hash, hashes, last }: Segment, seq: number): number | undefined =>
  seq === last ? hash : seq % hashEvery === 0 ? hashes[seq / hashEvery - Math.ceil(first / hashEvery)] : undefined

/** Writes everything except the snapshot. */
export const write = (out: BitWriter, { bits, clock, first, hash, hashes, last, prints }: Segment): void => {
  for (const count of [first, last - first, clock]) writeCount(out, count)
  out.bits(hash, 32)
  for (const [list, width] of [[hashes, 32], [prints, 8], [bits, 8]] as const) {
    writeCount(out, list.length)
    for (let at = 0; at < list.length; at++) out.bits(list[at]!, width)
  }
}

const readBytes = (from: BitReader): Uint8Array => {
  const bytes = new Uint8Array(readCount(from, from.left / 8))
  for (let at = 0; at < bytes.length; at++) bytes[at] = from.bits(8)
  return bytes
}

/** Must be called inside `readAll`. */
export const read = (from: BitReader): Segment => {
  const first = readCount(from, countMax - eventsPerFrameMax) as Seq
  return {
    from: null,
    first,
    last: first + readCount(from, eventsPerFrameMax - 1) as Seq,
    clock: readCount(from, countMax) as Clock,
    hash: from.bits(32),
    hashes: Array.from({ length: readCount(from, from.left / 32) }, () => from.bits(32)),
    prints: readBytes(from),
    bits: readBytes(from)
  }
}

/**
 * If this state can be the entry of a change of rules, which begins an epoch: the last event of the history that it
 * continues. Otherwise null.
 */
export const entryAfter = ({ lineage, seq, unsealedAt }: RoomState): number | null =>
  lineage.at(-1)!.seq === seq || unsealedAt === seq ? lineage.at(-1)!.seq - 1 : null

/** Whether the second segment starts from the first one's final state, or from an entry that has left it as it was. */
export const continues = (before: Segment, { first, from }: Segment): boolean =>
  (first === before.last + 1 || (from !== null && entryAfter(from) !== null)) &&
  (from === null || hashOf(from) === before.hash)

/**
 * Joins segments, given in the order they were written, into one history. For example, a node has events 1 to 600 and
 * 601 to 1,200, and then adopts a snapshot at event 900 from the other side of a partition: the second segment is
 * dropped.
 */
export const joined = <S extends Segment>(segments: Iterable<S>): ReadonlyArray<S> => {
  const all: Array<S> = []
  for (const segment of segments) {
    const { first, from } = segment
    // An undo returns to an earlier state, but takes a later position.
    const end = from?.unsealedAt === first - 1 ? entryAfter(from)! : first - 1
    if (from !== null) all.length = 1 + all.findLastIndex(({ clock, last }) => last <= end && clock <= from.clock)
    if (from !== null || all.at(-1)?.last === first - 1) all.push(segment)
  }
  return all
}
