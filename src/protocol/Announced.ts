/**
 * The recent events that a game's rules have announced. They are part of the room's state and of its views, so a client
 * misses none when a view is lost or skipped, or when the host changes.
 */
import { Schema } from "effect"
import type { Announced } from "./AnnouncedPages.ts"
import { Clock, Count, Seq } from "./Ids.ts"
import { optional } from "./Optional.ts"

export { type Announced, type Announcement, announcementAt, pageOf } from "./AnnouncedPages.ts"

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
