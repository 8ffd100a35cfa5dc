/** An entry in a player's list of rooms. Every page includes it, so it imports none of the schemas of a room's events. */
import { Schema } from "effect"
import { Count, Profile, RoomId, SeatId, seatsMax } from "./Ids.ts"
import { Stage } from "./Match.ts"
import { optional } from "./Optional.ts"

export const ListedPlayer = Schema.Struct({ seat: SeatId, name: Profile.fields.name })

/** A room in which an account has a seat. It names no other player's account. */
export const OwnRoom = Schema.Struct({
  room: RoomId,
  seat: SeatId,
  deadlineAtMs: Schema.NullOr(Count),
  stage: Schema.NullOr(Stage),
  /** The result of the game's `summary` for the seat. */
  summary: optional(Schema.Unknown),
  /** Set if the game has turns, and waits for the seat. */
  hasTurn: optional(Schema.Literal(true)),
  /** Set if a game without matches is over. Otherwise `stage` shows it. */
  isOver: optional(Schema.Literal(true)),
  isSuspended: optional(Schema.Literal(true)),
  players: Schema.Array(ListedPlayer).pipe(Schema.maxItems(seatsMax))
})
export type OwnRoom = typeof OwnRoom.Type
