/** A registry and its journals in memory, with the behaviour of every `ClusterStorage`. */
import type { RoomId } from "../../protocol/Ids.ts"
import { snapshotPage } from "../../protocol/JournalLimits.ts"
import type { Listing } from "../../protocol/Listing.ts"
import { ownRoomsMax } from "../../protocol/OwnRoomOrder.ts"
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
  type Search,
  type SearchPage,
  type Transfer
} from "../../protocol/Registry.ts"
import { byName, byTime, ListingIndex } from "../storage/sleep/Listings.ts"
import * as JournalRules from "./JournalRules.ts"
import { apply, empty } from "./Registry.ts"

const groupIn = (key: string): string => key.slice(0, key.indexOf("/"))
const roomIn = (key: string): RoomId => key.slice(key.indexOf("/") + 1) as RoomId

export const containsBytes = (bytes: Uint8Array, part: Uint8Array): boolean => {
  for (let at = bytes.indexOf(part[0]!); at >= 0; at = bytes.indexOf(part[0]!, at + 1)) {
    if (part.every((byte, offset) => bytes[at + offset] === byte)) return true
  }
  return false
}

/** A room's key, its rows, and its listing if it has one. */
export type StoredRoom = readonly [key: string, rows: ReadonlyArray<JournalRow>, listing?: Listing]

export class Store implements JournalRules.Tables<Listing> {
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

  append(group: string, rows: ReadonlyArray<JournalRow>): boolean {
    return JournalRules.append(this, group, rows)
  }

  journal(group: string, room: RoomId): ReadonlyArray<JournalRow> {
    return [...this.journals.get(`${group}/${room}`) ?? []]
  }

  transfer(transfer: Transfer): boolean {
    return JournalRules.transfer(this, transfer)
  }

  purge(purge: Purge): boolean {
    return JournalRules.purge(this, purge)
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

  /** A copy of the journals, which later writes leave alone. */
  copy(): Store {
    return new Store(this.registry, [...this.journals])
  }

  /** The journals of the next page of names. */
  journalsAfter(after: string): ReadonlyArray<{ group: string; room: RoomId; rows: ReadonlyArray<JournalRow> }> {
    const { found } = this.search({ groups: this.groups(), after: after as RoomId, limit: snapshotPage.names })
    return found.map(({ group, room }) => ({ group, room, rows: this.journal(group, room) }))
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

  last(group: string, room: RoomId): JournalRow | null {
    return this.journals.get(`${group}/${room}`)?.at(-1) ?? null
  }

  add(group: string, { listing, ...row }: JournalRules.Row<Listing>): void {
    const key = `${group}/${row.room}`
    const rows = row.isSnapshot ? [] : this.journals.get(key) ?? []
    rows.push({ ...row, bytes: new Uint8Array(row.bytes) })
    this.journals.set(key, rows)
    if (listing?.wakeAtMs === null) this.listings.delete(key)
    else if (listing !== undefined) this.listings.set(key, listing)
  }

  unlist(group: string, room: RoomId): void {
    this.listings.delete(`${group}/${room}`)
  }

  remove(group: string, room: RoomId): void {
    this.journals.delete(`${group}/${room}`)
    this.unlist(group, room)
  }

  private keysOf(accountId: string): ReadonlyArray<string> {
    return this.listings.ofAccount(accountId).flatMap(([key, { players }]) =>
      players.some(({ id }) => id === accountId) ? key : []
    )
  }
}
