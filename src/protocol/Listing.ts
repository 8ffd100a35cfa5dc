/** What is known about a stored room without loading it. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { FormerAccounts } from "./BackendRecord.ts"
import { seatsMax } from "./Event.ts"
import { Count, Profile, RoomId, SeatId } from "./Ids.ts"
import { Stage } from "./Match.ts"
import { optional } from "./Optional.ts"

const player = { seat: SeatId, name: Profile.fields.name }
const seats = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(seatsMax))

/** The result of the game's `summary` for a seat. */
const summary = optional(Schema.Unknown)
/** Set if the game has turns, and waits for this seat. */
const hasTurn = optional(Schema.Literal(true))

/** Times are in milliseconds since 1970. Release 0.4.0 stores none of the optional fields. */
export const Listing = Schema.Struct({
  /** When the room has to be awake. Null if only a client needs it. */
  wakeAtMs: Schema.NullOr(Count),
  deadlineAtMs: Schema.NullOr(Count),
  stage: Schema.NullOr(Stage),
  players: seats(Schema.Struct({ ...player, id: Schema.NullOr(Account.fields.id), summary, hasTurn })),
  /** Missing while the room is in play, awake or asleep. Read it with `statusOf`. */
  status: optional(Schema.Literal("suspended", "over")),
  former: optional(FormerAccounts),
  /** The number of effects and results that have not been handled, if there are any. */
  waitingEffects: optional(Count)
})
export type Listing = typeof Listing.Type

export const RoomStatus = Schema.Literal("playing", "asleep", "suspended", "over")
export type RoomStatus = typeof RoomStatus.Type

export const statusOf = ({ stage, status }: Listing, isAwake: boolean): RoomStatus =>
  status ?? (stage === "over" ? "over" : isAwake ? "playing" : "asleep")

/** The accounts that have a seat in the room, or have had one. */
export const accountsOf = ({ former, players }: Listing): ReadonlyArray<string> => [
  ...new Set([...players.flatMap(({ id }) => id ?? []), ...former?.ids ?? []])
]

export { ownRoomsMax } from "./OwnRoomOrder.ts"

/** A room in which an account has a seat. It names no other player's account. */
export const OwnRoom = Schema.Struct({
  room: RoomId,
  seat: SeatId,
  ...Listing.pick("deadlineAtMs", "stage").fields,
  summary,
  hasTurn,
  /** Set if a game without matches is over. Otherwise `stage` shows it. */
  isOver: optional(Schema.Literal(true)),
  players: seats(Schema.Struct(player))
})
export type OwnRoom = typeof OwnRoom.Type
