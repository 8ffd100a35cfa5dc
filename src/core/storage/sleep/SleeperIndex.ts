/**
 * What a node keeps in memory of its sleeping rooms. An entry stays while its room is awake, and a room that ends leaves
 * one behind, so that a node that missed the end cannot revive it.
 */
import type { ArchiveQuery } from "../../../protocol/ArchiveQuery.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { duePerPage, type DueQuery, type DueRoom, type ListedRoom } from "../../../protocol/Registry.ts"
import { bucketCount, type ListedMark, Mark, marksPerReplyMax, type Sleeper } from "../../../protocol/Sleeper.ts"
import { hash } from "../../data/StateHash.ts"
import { entryOf, type IndexEntry, sleeperOf, termOf } from "./IndexEntry.ts"
import { byName, byTime, matches, type Named, type Timed } from "./Listings.ts"
import { SortedList } from "./SortedList.ts"

const soonMs = 3_600_000

/** The entries of an index in order of their time to wake. Only those of the next hour are kept sorted. */
class DueRooms {
  private readonly soon = new SortedList<Timed, DueRoom>(byTime)
  /** `soon` has the entries that wake before this time. */
  private nearMs = 0
  /** No other entry wakes before this time. */
  private laterMs = Infinity

  constructor(private readonly all: () => ReadonlyArray<DueRoom>) {}

  add(entry: DueRoom): void {
    if (entry.wakeAtMs < this.nearMs) this.soon.add(entry)
    else this.laterMs = Math.min(this.laterMs, entry.wakeAtMs)
  }

  delete(entry: DueRoom): void {
    this.soon.delete(entry)
  }

  /** False only if no room is due. */
  mayHave(untilMs: number): boolean {
    return (this.soon.items[0]?.wakeAtMs ?? this.laterMs) <= untilMs
  }

  page({ after, untilMs }: Omit<DueQuery, "group">): ReadonlyArray<DueRoom> {
    if (untilMs >= this.laterMs) this.extend(untilMs + soonMs)
    const page: Array<DueRoom> = []
    for (const { room, wakeAtMs } of this.soon.after(after)) {
      if (wakeAtMs > untilMs || page.push({ wakeAtMs, room }) === duePerPage) break
    }
    return page
  }

  private extend(nearMs: number): void {
    const added: Array<DueRoom> = []
    this.laterMs = Infinity
    for (const entry of this.all()) {
      if (entry.wakeAtMs >= nearMs) this.add(entry)
      else if (entry.wakeAtMs >= this.nearMs) added.push(entry)
    }
    this.nearMs = nearMs
    for (const entry of added.sort(byTime)) this.soon.add(entry)
  }
}

/** The most sleeping rooms, and the most ended ones that are remembered. */
export const sleepersMax = 100_000
const endKeptMs = 90 * 24 * 60 * 60 * 1_000

export const bucketOf = (room: RoomId): number => hash(room) % bucketCount
const markIn = (sleeper: Sleeper): Mark =>
  Object.fromEntries(Object.entries(sleeper).filter(([name]) => name in Mark.fields)) as Mark

export class SleeperIndex {
  /** One hash of each bucket's entries, whatever their order. */
  readonly hashes: Array<number> = Array.from({ length: bucketCount }, () => 0)
  /** The number of entries whose rooms have not ended. */
  live = 0
  /** Those of them that a later version of the game has saved, by that version. */
  readonly newer = new Map<number, Set<RoomId>>()
  /** The rooms whose files cannot be read. They are still listed, but `get` does not return them. */
  readonly damaged = new Set<RoomId>()
  readonly due = new DueRooms(() => this.entries())
  private readonly buckets = Array.from({ length: bucketCount }, () => new SortedList<Named, IndexEntry>(byName))
  private readonly byTerm = new Map<number, Array<IndexEntry>>()
  private readonly ends = new Set<IndexEntry>()
  /** The number of live entries of each version. */
  private readonly versions = new Map<number, number>()

  /** `version` is that of the running game. */
  constructor(private readonly version: number) {}

  /** The highest version among the rooms that have not ended, or 0. */
  get highestVersion(): number {
    return Math.max(0, ...Array.from(this.versions, ([version, count]) => count > 0 ? version : 0))
  }

  entry(room: RoomId): IndexEntry | undefined {
    return this.buckets[bucketOf(room)]!.get({ room })
  }

  get(room: RoomId): Sleeper | undefined {
    const entry = this.entry(room)
    return entry === undefined || this.damaged.has(room) ? undefined : sleeperOf(entry)
  }

  entriesIn(bucket: number): ReadonlyArray<IndexEntry> {
    return this.buckets[bucket]!.items
  }

  *all(): Generator<Sleeper> {
    for (const { items } of this.buckets) for (const entry of items) yield sleeperOf(entry)
  }

  set(sleeper: Sleeper, file: string | null = null): void {
    this.delete(sleeper.room)
    this.add(bucketOf(sleeper.room), entryOf(sleeper, file))
  }

  /** For a room of this bucket that has no entry. */
  add(bucket: number, entry: IndexEntry): void {
    const { endedAtMs, room, terms, version } = entry
    this.buckets[bucket]!.add(entry)
    this.hashes[bucket]! += entry.hash
    if (endedAtMs !== null) return void this.ends.add(entry)
    this.live++
    this.versions.set(version, (this.versions.get(version) ?? 0) + 1)
    this.due.add(entry)
    if (version > this.version) this.newer.set(version, (this.newer.get(version) ?? new Set<RoomId>()).add(room))
    for (const term of terms) {
      const alike = this.byTerm.get(term)
      if (alike === undefined) this.byTerm.set(term, [entry])
      else alike.push(entry)
    }
  }

  delete(room: RoomId): void {
    const bucket = bucketOf(room)
    const entry = this.entry(room)
    if (entry === undefined) return
    this.buckets[bucket]!.delete(entry)
    this.hashes[bucket]! -= entry.hash + Number(this.damaged.delete(room))
    if (this.ends.delete(entry)) return
    this.live--
    this.versions.set(entry.version, this.versions.get(entry.version)! - 1)
    this.due.delete(entry)
    this.newer.get(entry.version)?.delete(room)
    for (const term of entry.terms) {
      const alike = this.byTerm.get(term)!
      alike.splice(alike.lastIndexOf(entry), 1)
      if (alike.length === 0) this.byTerm.delete(term)
    }
  }

  /** It changes the bucket's hash, so that the next comparison with a peer finds the room. */
  markDamaged(room: RoomId): void {
    if (this.get(room) === undefined) return
    this.damaged.add(room)
    this.hashes[bucketOf(room)]! += 1
  }

  /** The next page of a bucket, ordered by name. */
  marks(bucket: number, after: RoomId | null, withDamaged: boolean): ReadonlyArray<ListedMark> {
    return [...this.buckets[bucket]!.after(after === null ? null : { room: after })]
      .filter(({ room }) => withDamaged || !this.damaged.has(room)).slice(0, marksPerReplyMax)
      .map((entry) => ({ ...markIn(sleeperOf(entry)), ...(this.damaged.has(entry.room) && { isDamaged: true }) }))
  }

  list({ after, limit, ...filter }: ArchiveQuery): ReadonlyArray<ListedRoom> {
    const page = new SortedList<Named, ListedRoom>(byName)
    /** Returns false if the entry comes after a full page. */
    const offer = (entry: IndexEntry): boolean => {
      if (page.items.length === limit && entry.room > page.items.at(-1)!.room) return false
      const listing = entry.endedAtMs === null ? sleeperOf(entry).listing : null
      if (listing !== null && matches(listing, filter)) page.add({ room: entry.room, listing })
      if (page.items.length > limit) page.items.pop()
      return true
    }
    const wanted = filter.account ?? filter.pastAccount ?? (filter.status === "asleep" ? undefined : filter.status)
    const start = { room: after ?? "" }
    if (wanted === undefined) {
      for (const bucket of this.buckets) for (const entry of bucket.after(start)) if (!offer(entry)) break
    } else for (const entry of this.byTerm.get(termOf(wanted)) ?? []) if (entry.room > start.room) offer(entry)
    return page.items
  }

  /** The ended rooms that need not be remembered any longer. */
  forgotten(wallMs: number): ReadonlyArray<Sleeper> {
    const ends = [...this.ends]
    if (ends.length > sleepersMax) ends.sort((a, b) => b.endedAtMs! - a.endedAtMs!)
    return ends.filter(({ endedAtMs }, at) => at >= sleepersMax || wallMs - endedAtMs! > endKeptMs).map(sleeperOf)
  }

  private entries(): ReadonlyArray<IndexEntry> {
    return this.buckets.flatMap(({ items }) => items)
  }
}
