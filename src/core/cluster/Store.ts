/** A registry and its journals in memory, with the behaviour of every `ClusterStorage`. */
import type { RoomId, Seq } from "../../protocol/Ids.ts"
import { type Listing, ownRoomsMax } from "../../protocol/Listing.ts"
import {
  type Command,
  duePerPage,
  type DueQuery,
  type DueRoom,
  type JournalRow,
  type ListedRoom,
  movedEpoch,
  type NamesQuery,
  type Purge,
  type PurgeTarget,
  type Search,
  type SearchPage,
  type Transfer
} from "../../protocol/Registry.ts"
import { byName, byTime, ListingIndex } from "../storage/sleep/Listings.ts"
import { apply, empty, locksOf } from "./Registry.ts"

const groupIn = (key: string): string => key.slice(0, key.indexOf("/"))
const roomIn = (key: string): RoomId => key.slice(key.indexOf("/") + 1) as RoomId

export const containsBytes = (bytes: Uint8Array, part: Uint8Array): boolean => {
  for (let at = bytes.indexOf(part[0]!); at >= 0; at = bytes.indexOf(part[0]!, at + 1)) {
    if (part.every((byte, offset) => bytes[at + offset] === byte)) return true
  }
  return false
}

const markOf = (room: RoomId, shard: number): JournalRow => (
  { room, shard, epoch: movedEpoch, seq: 0 as Seq, isSnapshot: false, bytes: new Uint8Array() }
)

/** A room's key, its rows, and its listing if it has one. */
export type StoredRoom = readonly [key: string, rows: ReadonlyArray<JournalRow>, listing?: Listing]

export class Store {
  /** Keyed by group and room. */
  readonly journals = new Map<string, Array<JournalRow>>()
  readonly listings = new ListingIndex()

  constructor(public registry = empty, rooms: ReadonlyArray<StoredRoom> = []) {
    for (const [key, rows, listing] of rooms) {
      this.journals.set(key, [...rows])
      if (listing !== undefined) this.listings.set(key, listing)
    }
  }

  commit(command: Command): void {
    this.registry = apply(this.registry, command)
  }

  /** Stores the rows whose epoch matches their lock's. Returns false if any were rejected. */
  append(group: string, rows: ReadonlyArray<JournalRow>): boolean {
    const locks = locksOf(this.registry, group)
    const current = rows.filter(({ epoch, shard }) => locks[shard]?.epoch === epoch)
    for (const row of current) this.keep(`${group}/${row.room}`, row)
    return current.length === rows.length
  }

  journal(group: string, room: RoomId): ReadonlyArray<JournalRow> {
    return [...this.journals.get(`${group}/${room}`) ?? []]
  }

  /** See `StoredRooms`. */
  transfer({ from, isSealed, last, row, to }: Transfer): boolean {
    const key = `${from}/${row.room}`
    const { room } = row
    if (!this.mayTake({ group: from, room, last, isSealed })) return false
    if (locksOf(this.registry, to)[row.shard]?.epoch !== row.epoch) return false
    this.keep(key, markOf(room, last.shard))
    this.listings.delete(key)
    this.remove(`${to}/${room}`)
    return this.append(to, [row])
  }

  purge({ epoch, group, rows, shard, targets }: Purge): boolean {
    if (locksOf(this.registry, group)[shard]?.epoch !== epoch) return false
    if (!targets.every((target) => this.mayTake(target))) return false
    for (const { group: from, last, leavesMark, room } of targets) {
      this.remove(`${from}/${room}`)
      if (leavesMark) this.keep(`${from}/${room}`, markOf(room, last.shard))
    }
    return this.append(group, rows)
  }

  search({ account, after, before, containing, groups, limit }: Search): SearchPage {
    const keys = (account === undefined ? [...this.journals.keys()] : this.keysOf(account))
      .filter((key) => groups.includes(groupIn(key)))
    const names = [...new Set(keys.map(roomIn))]
      .filter((room) => room > (after ?? "") && (before === undefined || room < before)).sort().slice(0, limit)
    const found = names.flatMap((room) =>
      groups.flatMap((group) => {
        const rows = this.journals.get(`${group}/${room}`)
        const listing = this.listings.get(`${group}/${room}`)
        const isFound = rows?.some(({ bytes }) => containing === undefined || containsBytes(bytes, containing))
        return isFound ? { group, room, ...(listing && { listing }) } : []
      })
    )
    return { found, next: names[limit - 1] ?? null }
  }

  groups(): ReadonlyArray<string> {
    return [...new Set(Array.from(this.journals.keys(), groupIn))]
  }

  due({ after, group, untilMs }: DueQuery): ReadonlyArray<DueRoom> {
    const found: Array<DueRoom> = []
    for (const [key, { wakeAtMs }] of this.listings.dueBy(untilMs)) {
      const one = { wakeAtMs: wakeAtMs!, room: roomIn(key) }
      if (groupIn(key) === group && (after === null || byTime(one, after) > 0)) found.push(one)
      if (found.length === duePerPage) break
    }
    return found
  }

  names({ after, group, isUnfinished }: NamesQuery): ReadonlyArray<RoomId> {
    const found: Array<RoomId> = []
    for (const [key, rows] of this.journals) {
      const { epoch, isSnapshot } = rows.at(-1)!
      if (epoch !== movedEpoch && !(isUnfinished && isSnapshot) && groupIn(key) === group) found.push(roomIn(key))
    }
    return found.filter((room) => room > (after ?? "")).sort().slice(0, duePerPage)
  }

  listed(accountId: string, after?: RoomId): ReadonlyArray<ListedRoom> {
    return this.keysOf(accountId).filter((key) => roomIn(key) > (after ?? ""))
      .map((key) => ({ room: roomIn(key), listing: this.listings.get(key)! })).sort(byName).slice(0, ownRoomsMax)
  }

  private keysOf(accountId: string): ReadonlyArray<string> {
    return this.listings.ofAccount(accountId).flatMap(([key, { players }]) =>
      players.some(({ id }) => id === accountId) ? key : []
    )
  }

  private mayTake({ group: from, isSealed, last, room }: Omit<PurgeTarget, "leavesMark">): boolean {
    const found = this.journals.get(`${from}/${room}`)?.at(-1)
    if (found?.epoch !== last.epoch || found.seq !== last.seq) return false
    return isSealed || locksOf(this.registry, from)[last.shard] === null
  }

  private remove(key: string): void {
    this.journals.delete(key)
    this.listings.delete(key)
  }

  private keep(key: string, { listing, ...row }: JournalRow): void {
    const rows = this.journals.get(key) ?? []
    const last = rows.at(-1)
    // An abandoned write can arrive after the snapshot that replaced it.
    if (last?.epoch === movedEpoch || (last?.epoch === row.epoch && last.seq > row.seq)) return
    if (row.isSnapshot) rows.length = 0
    rows.push({ ...row, bytes: new Uint8Array(row.bytes) })
    this.journals.set(key, rows)
    if (listing?.wakeAtMs === null) this.listings.delete(key)
    else if (listing !== undefined) this.listings.set(key, listing)
  }
}
