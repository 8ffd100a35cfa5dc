/**
 * The recent events that a game's rules have announced. They are part of the room's state and of its views, so a client
 * misses none when a view is lost or skipped, or when the host changes.
 */
import { Schema } from "effect"
import { Clock, Count, Seq } from "./Ids.ts"
import { optional } from "./Optional.ts"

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

const keyed = (value: Schema.Schema.AnyNoContext) => Schema.Record({ key: Schema.String, value })

const listOf = (event: Schema.Schema.AnyNoContext): Schema.Schema<Announced> =>
  Schema.Struct({
    first: Count,
    last: Count,
    forgottenUpTo: Seq,
    pages: keyed(
      keyed(Schema.Struct({ seq: Seq, tick: Clock, after: optional(Count), event }))
    )
  }) as Schema.Schema.AnyNoContext

/** The fields that hold the events for everyone, and those for each seat. They appear with their first event. */
export const announcedFields = (event: Schema.Schema.AnyNoContext = Schema.Unknown) => ({
  events: optional(listOf(event)),
  seatEvents: optional(Schema.Record({ key: Schema.String, value: listOf(event) }))
})
