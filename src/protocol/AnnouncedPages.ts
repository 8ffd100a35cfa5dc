/** The lists of announced events, without their schemas (see `Announced.ts`). */
import type { Clock, Seq } from "./Ids.ts"

export interface Announcement {
  /** The event of the room's log whose rule announced it. */
  readonly seq: Seq
  /** The room's clock after that event. */
  readonly tick: Clock
  /** In a seat's list, the number of the last event for everyone before this one. */
  readonly after?: number
  readonly event: unknown
}

/** The recent events for everyone, or for one seat. Each list has its own numbers, and reveals nothing about another. */
export interface Announced {
  /** The numbers of the oldest and the newest event that are kept. A list's first event has the number 1. */
  readonly first: number
  readonly last: number
  /** The `seq` of the newest event that is no longer kept, or 0. */
  readonly forgottenUpTo: Seq
  /** The events by `pageOf` their number, then by number. A delta spends only one bit on a page that has not changed. */
  readonly pages: { readonly [page: string]: { readonly [number: string]: Announcement } }
}

export const pageOf = (number: number): number => Math.floor(number / 16)

export const announcementAt = ({ pages }: Announced, number: number): Announcement | undefined =>
  pages[pageOf(number)]?.[number]
