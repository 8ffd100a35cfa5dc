/** How every archive filters and orders its listings. */
import type { ArchiveQuery } from "../../../protocol/ArchiveQuery.ts"
import { accountsOf, type Listing, statusOf } from "../../../protocol/Listing.ts"
import { SortedList } from "./SortedList.ts"

export type Filter = Omit<ArchiveQuery, "after" | "limit">

export interface Named {
  readonly room: string
}

export interface Timed extends Named {
  readonly wakeAtMs: number
}

export const byName = (a: Named, b: Named): number => a.room < b.room ? -1 : Number(a.room > b.room)
export const byTime = (a: Timed, b: Timed): number => a.wakeAtMs - b.wakeAtMs || byName(a, b)

export const matches = (listing: Listing, { account, pastAccount, status }: Filter): boolean =>
  (status === undefined || statusOf(listing, false) === status) &&
  (account === undefined || listing.players.some(({ id }) => id === account)) &&
  (pastAccount === undefined || accountsOf(listing).includes(pastAccount))

/** Listings by key, which can also be found by account and by time. Construct it empty. */
export class ListingIndex extends Map<string, Listing> {
  private readonly accounts = new Map<string, Set<string>>()
  private readonly times = new SortedList<Timed>(byTime)

  override set(key: string, listing: Listing): this {
    this.delete(key)
    for (const id of accountsOf(listing)) this.accounts.set(id, (this.accounts.get(id) ?? new Set<string>()).add(key))
    if (listing.wakeAtMs !== null) this.times.add({ wakeAtMs: listing.wakeAtMs, room: key })
    return super.set(key, listing)
  }

  override delete(key: string): boolean {
    const listing = this.get(key)
    if (listing === undefined) return false
    for (const id of accountsOf(listing)) {
      const keys = this.accounts.get(id)!
      if (keys.delete(key) && keys.size === 0) this.accounts.delete(id)
    }
    if (listing.wakeAtMs !== null) this.times.delete({ wakeAtMs: listing.wakeAtMs, room: key })
    return super.delete(key)
  }

  /** The entries in which the account has or once had a seat, in any order. */
  ofAccount(id: string): ReadonlyArray<readonly [string, Listing]> {
    return Array.from(this.accounts.get(id) ?? [], (key) => [key, this.get(key)!])
  }

  /** The entries that wake by this time, in order of time and key. */
  *dueBy(untilMs: number): Generator<readonly [string, Listing]> {
    for (const { room: key, wakeAtMs } of this.times.items) {
      if (wakeAtMs > untilMs) return
      yield [key, this.get(key)!]
    }
  }
}
