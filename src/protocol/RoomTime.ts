/** A room's record of real time. Only games with a `lifetime`, timers, turns or `onWake` have one. */
import { Schema } from "effect"
import { Count, SeatId } from "./Ids.ts"
import { optional } from "./Optional.ts"

const Ms = Schema.Finite

export const outagesMax = 16

/** `[from, until]` in milliseconds since 1970, in the order of their beginnings. They may overlap. */
export const Outages = Schema.Array(Schema.Tuple(Count, Count)).pipe(Schema.maxItems(outagesMax))
export type Outages = typeof Outages.Type

/** When a shard was last known to be played, and its recent outages (see `core/cluster/Uptime`). */
export const UptimeRecord = Schema.Struct({ upAtMs: Count, outages: Outages })
export type UptimeRecord = typeof UptimeRecord.Type

/** All times but `originMs` are milliseconds since the room opened. */
export const RoomTime = Schema.Struct({
  /** When the room opened, in milliseconds since 1970. Null until the first `timed` event. */
  originMs: Schema.NullOr(Ms),
  /** Advanced by each tick, and by `timed` events for the time that passed without ticks. */
  elapsedMs: Ms,
  /** When a player was last present. */
  usedMs: Ms,
  deadlineMs: Schema.NullOr(Ms),
  /** Since when each absent player has been away. */
  away: Schema.Array(Schema.Tuple(SeatId, Ms)).pipe(Schema.maxItems(256)),
  /** For how long each seat has paused this match. Without it, a deadline runs during a pause (see `core/room/Pauses`). */
  pauses: optional(Schema.Array(Schema.Tuple(SeatId, Ms)).pipe(Schema.maxItems(256)))
})
export type RoomTime = typeof RoomTime.Type
