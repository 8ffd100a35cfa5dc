/**
 * What a node keeps in memory of its sleeping rooms. An entry stays while its room is awake, and a room that ends leaves
 * one behind, so that a node that missed the end cannot revive it.
 */
import type { RoomId } from "../../protocol/Ids.ts"
import { bucketCount, Mark, marksPerReplyMax, type Sleeper } from "../../protocol/Sleeper.ts"
import { hash } from "../StateHash.ts"

/** The most sleeping rooms, and the most ended ones that are remembered. */
export const sleepersMax = 100_000
const endKeptMs = 90 * 24 * 60 * 60 * 1_000
/** One pass over the index finds all rooms that wake within this time. */
const soonMs = 60_000

const bucketOf = (room: RoomId): number => hash(room) % bucketCount
const hashOf = ({ ended, reign, room, seed, seq, version }: Mark): number =>
  hash([room, reign.epoch, reign.host, seq, seed, version, ended === true])
const wakeAtMs = ({ listing }: Sleeper): number => listing?.wakeAtMs ?? Infinity
const markIn = (sleeper: Sleeper): Mark =>
  Object.fromEntries(Object.entries(sleeper).filter(([name]) => name in Mark.fields)) as Mark

export class SleeperIndex {
  /** One hash of each bucket's entries, whatever their order. */
  readonly hashes: Array<number> = Array.from({ length: bucketCount }, () => 0)
  /** The entries of rooms that have not ended. */
  live = 0
  /** Those entries, by the version that saved them. */
  readonly byVersion = new Map<number, Set<Sleeper>>()
  private readonly buckets = Array.from({ length: bucketCount }, () => new Map<RoomId, Sleeper>())
  private readonly soon = new Set<Sleeper>()
  /** Entries that wake before this time go into `soon`. */
  private nearMs = 0
  /** No entry outside `soon` wakes before this time. */
  private laterMs = Infinity

  get(room: RoomId): Sleeper | undefined {
    return this.buckets[bucketOf(room)]!.get(room)
  }

  *all(): Generator<Sleeper> {
    for (const bucket of this.buckets) yield* bucket.values()
  }

  set(sleeper: Sleeper): void {
    this.delete(sleeper.room)
    this.buckets[bucketOf(sleeper.room)]!.set(sleeper.room, sleeper)
    this.count(sleeper, 1)
    this.schedule(sleeper)
  }

  delete(room: RoomId): void {
    const sleeper = this.get(room)
    if (sleeper === undefined) return
    this.buckets[bucketOf(room)]!.delete(room)
    this.count(sleeper, -1)
    this.soon.delete(sleeper)
  }

  /** The next page of a bucket, ordered by name. */
  list(bucket: number, after: RoomId | null): ReadonlyArray<Mark> {
    const rooms = [...this.buckets[bucket]!.keys()].filter((room) => after === null || room > after).sort()
    return rooms.slice(0, marksPerReplyMax).map((room) => markIn(this.get(room)!))
  }

  roomsIn(bucket: number): ReadonlyArray<RoomId> {
    return [...this.buckets[bucket]!.keys()]
  }

  /** The entries whose time to wake has come. Suspended rooms, which were due when they were saved, come last. */
  *due(wallMs: number): Generator<Sleeper> {
    const isSetBack = wallMs < this.nearMs - 2 * soonMs
    if (wallMs >= this.laterMs || isSetBack) {
      this.soon.clear()
      ;[this.nearMs, this.laterMs] = [wallMs + soonMs, Infinity]
      for (const sleeper of this.all()) this.schedule(sleeper)
    }
    for (const wasDue of [false, true]) {
      for (const sleeper of this.soon) {
        if (wakeAtMs(sleeper) <= wallMs && (wakeAtMs(sleeper) <= sleeper.savedAtMs) === wasDue) yield sleeper
      }
    }
  }

  /** Leaves an entry out of `due` until the next pass, which is at `untilMs` at the latest. */
  postpone(sleeper: Sleeper, untilMs = Infinity): void {
    this.laterMs = Math.min(this.laterMs, untilMs)
    this.soon.delete(sleeper)
  }

  /** The ended rooms that need not be remembered any longer. */
  forgotten(wallMs: number): ReadonlyArray<Sleeper> {
    const ends = [...this.all()].filter(({ ended }) => ended).sort((a, b) => b.savedAtMs - a.savedAtMs)
    return ends.filter(({ savedAtMs }, at) => at >= sleepersMax || wallMs - savedAtMs > endKeptMs)
  }

  private schedule(sleeper: Sleeper): void {
    if (wakeAtMs(sleeper) < this.nearMs) this.soon.add(sleeper)
    else this.laterMs = Math.min(this.laterMs, wakeAtMs(sleeper))
  }

  private count(sleeper: Sleeper, change: 1 | -1): void {
    const bucket = bucketOf(sleeper.room)
    this.hashes[bucket] = this.hashes[bucket]! + change * hashOf(sleeper)
    if (sleeper.ended === true) return
    this.live += change
    const alike = this.byVersion.get(sleeper.version) ?? new Set()
    if (change > 0) this.byVersion.set(sleeper.version, alike.add(sleeper))
    else if (alike.delete(sleeper) && alike.size === 0) this.byVersion.delete(sleeper.version)
  }
}
