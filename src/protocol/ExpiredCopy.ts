/** What is kept of an expired room, in case the clock was wrong. */
import { Schema } from "effect"
import { RoomSnapshot } from "./Event.ts"
import { Count } from "./Ids.ts"

/** Times are in milliseconds since 1970. */
export const ExpiredCopy = Schema.Struct({
  /** The version of the game that saved it. */
  version: Count,
  /** When the room last had a player, or was suspended. */
  usedAtMs: Count,
  dueAtMs: Count,
  /** According to the clock that ended the room. */
  expiredAtMs: Count,
  /** The room before it began to expire. */
  state: RoomSnapshot
})
export type ExpiredCopy = typeof ExpiredCopy.Type

/** Runners list a copy at this time plus its `dueAtMs`. No room wakes that late, so copies have a range of their own. */
export const copiesListedFromMs = 1e14
