/** The in-memory registry and journals that form the state of the Raft-backed storage. */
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
  type Transfer
} from "../../protocol/Registry.ts"
import { apply, empty, locksOf } from "./Registry.ts"

/**
 * Beyond this size, the least recently written rooms are evicted, unless they are listed. It is half the maximum size of
 * a Raft snapshot.
 */
const bytesMax = 32 * 1024 * 1024
/** Beyond this size of the listed rooms, runners open no more. */
const listedBytesMax = 24 * 1024 * 1024
const rowOverheadBytes = 128

const bytesOf = (rows: ReadonlyArray<JournalRow>): number =>
  rows.reduce((sum, { bytes }) => sum + bytes.length + rowOverheadBytes, 0)

const groupIn = (key: string): string => key.slice(0, key.indexOf("/"))
const roomIn = (key: string): RoomId => key.slice(key.indexOf("/") + 1) as RoomId

const byName = (a: { readonly room: string }, b: { readonly room: string }): number =>
  a.room < b.room ? -1 : Number(a.room > b.room)
const byTime = (a: DueRoom, b: DueRoom): number => a.wakeAtMs - b.wakeAtMs || byName(a, b)

/** A room's key, its rows, and its listing if it has one. */
export type StoredRoom = readonly [key: string, rows: ReadonlyArray<JournalRow>, listing?: Listing]

export class Store {
  /** Keyed by group and room, least recently written first. */
  readonly journals = new Map<string, Array<JournalRow>>()
  readonly listings = new Map<string, Listing>()
  private bytes = 0

  constructor(public registry = empty, rooms: ReadonlyArray<StoredRoom> = []) {
    for (const [key, rows, listing] of rooms) {
      this.journals.set(key, [...rows])
      this.bytes += bytesOf(rows)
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
    for (const key of this.journals.keys()) {
      if (this.bytes <= bytesMax) break
      if (!this.listings.has(key)) this.remove(key)
    }
    return current.length === rows.length
  }

  journal(group: string, room: RoomId): ReadonlyArray<JournalRow> {
    return [...this.journals.get(`${group}/${room}`) ?? []]
  }

  /** See `StoredRooms`. */
  transfer({ from, isSealed, last, row, to }: Transfer): boolean {
    const [key, { room }] = [`${from}/${row.room}`, row]
    const found = this.journals.get(key)?.at(-1)
    if (found?.epoch !== last.epoch || found.seq !== last.seq) return false
    if (!isSealed && locksOf(this.registry, from)[last.shard] !== null) return false
    if (locksOf(this.registry, to)[row.shard]?.epoch !== row.epoch) return false
    const { shard } = last
    this.keep(key, { room, shard, epoch: movedEpoch, seq: 0 as Seq, isSnapshot: false, bytes: new Uint8Array() })
    this.listings.delete(key)
    this.remove(`${to}/${room}`)
    return this.append(to, [row])
  }

  groups(): ReadonlyArray<string> {
    return [...new Set(Array.from(this.journals.keys(), groupIn))]
  }

  due({ after, group, untilMs }: DueQuery): ReadonlyArray<DueRoom> {
    const found: Array<DueRoom> = []
    for (const [key, { wakeAtMs }] of this.listings) {
      if (wakeAtMs! <= untilMs && groupIn(key) === group) found.push({ wakeAtMs: wakeAtMs!, room: roomIn(key) })
    }
    return found.filter((one) => after === null || byTime(one, after) > 0).sort(byTime).slice(0, duePerPage)
  }

  names({ after, group, isUnfinished }: NamesQuery): ReadonlyArray<RoomId> {
    const found: Array<RoomId> = []
    for (const [key, rows] of this.journals) {
      const { epoch, isSnapshot } = rows.at(-1)!
      if (epoch !== movedEpoch && !(isUnfinished && isSnapshot) && groupIn(key) === group) found.push(roomIn(key))
    }
    return found.filter((room) => room > (after ?? "")).sort().slice(0, duePerPage)
  }

  listed(accountId: string): ReadonlyArray<ListedRoom> {
    return [...this.listings].filter(([, { players }]) => players.some(({ id }) => id === accountId))
      .map(([key, listing]) => ({ room: roomIn(key), listing })).sort(byName).slice(0, ownRoomsMax)
  }

  isFull(): boolean {
    return this.bytes > listedBytesMax &&
      [...this.listings.keys()].reduce((sum, key) => sum + bytesOf(this.journals.get(key)!), 0) > listedBytesMax
  }

  private remove(key: string): void {
    this.bytes -= bytesOf(this.journals.get(key) ?? [])
    this.journals.delete(key)
    this.listings.delete(key)
  }

  private keep(key: string, { listing, ...row }: JournalRow): void {
    const rows = this.journals.get(key) ?? []
    const last = rows.at(-1)
    // An abandoned write can arrive after the snapshot that replaced it.
    if (last?.epoch === movedEpoch || (last?.epoch === row.epoch && last.seq > row.seq)) return
    if (row.isSnapshot) this.bytes -= bytesOf(rows.splice(0))
    rows.push({ ...row, bytes: new Uint8Array(row.bytes) })
    this.bytes += bytesOf([row])
    this.journals.delete(key)
    this.journals.set(key, rows)
    if (listing?.wakeAtMs === null) this.listings.delete(key)
    else if (listing !== undefined) this.listings.set(key, listing)
  }
}
