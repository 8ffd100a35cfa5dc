/** What is known about a stored room without loading it. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { seatsMax } from "./Event.ts"
import { Count, Profile, RoomId, SeatId } from "./Ids.ts"
import { Stage } from "./Match.ts"

const player = { seat: SeatId, name: Profile.fields.name }
const seats = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(seatsMax))

/** Times are in milliseconds since 1970. */
export const Listing = Schema.Struct({
  /** When the room has to be awake. Null if only a client needs it. */
  wakeAtMs: Schema.NullOr(Count),
  deadlineAtMs: Schema.NullOr(Count),
  stage: Schema.NullOr(Stage),
  players: seats(Schema.Struct({ ...player, id: Schema.NullOr(Account.fields.id) }))
})
export type Listing = typeof Listing.Type

/** The most rooms that are listed for one account. */
export const ownRoomsMax = 200

/** A room in which an account has a seat. It names no other player's account. */
export const OwnRoom = Schema.Struct({
  room: RoomId,
  seat: SeatId,
  ...Listing.pick("deadlineAtMs", "stage").fields,
  players: seats(Schema.Struct(player))
})
export type OwnRoom = typeof OwnRoom.Type
