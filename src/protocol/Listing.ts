/** What is known about a stored room without loading it. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { FormerAccounts } from "./BackendRecord.ts"
import { Count, seatsMax } from "./Ids.ts"
import { Stage } from "./Match.ts"
import { optional } from "./Optional.ts"
import { ListedPlayer, OwnRoom } from "./OwnRoom.ts"

const Player = Schema.Struct({
  ...ListedPlayer.fields,
  id: Schema.NullOr(Account.fields.id),
  ...OwnRoom.pick("summary", "hasTurn").fields
})

/** Times are in milliseconds since 1970. Release 0.4.0 stores none of the optional fields. */
export const Listing = Schema.Struct({
  /** When the room has to be awake. Null if only a client needs it. */
  wakeAtMs: Schema.NullOr(Count),
  deadlineAtMs: Schema.NullOr(Count),
  stage: Schema.NullOr(Stage),
  players: Schema.Array(Player).pipe(Schema.maxItems(seatsMax)),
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
