/**
 * What a screen is sent of a room: one plain structure, as a whole (snapshot) or as a change of the one before (delta).
 */
import { Schema } from "effect"
import { LineageEntry } from "./Event.ts"
import { Clock, Count, InputNumber, PeerId, Profile, RoomId, Seq } from "./Ids.ts"
import { MatchView } from "./Match.ts"
import { ModerationView } from "./Moderation.ts"
import { rare } from "./Wire.ts"

/** A seat as everybody sees it: no token, no hash of it. */
export const SeatView = Schema.Struct({
  profile: Profile,
  node: PeerId,
  away: Schema.Boolean
})
export type SeatView = typeof SeatView.Type

/** Of a room's lineage so much is shown. */
export const lineageShownMax = 8

/** Objects are keyed by seat (decimal), so that deltas touch only what changed. */
export const RoomView = Schema.Struct({
  room: RoomId.annotations(rare),
  seq: Seq,
  clock: Clock,
  /** The room's last reigns, oldest first: they tell whether this view goes on from another one's log. */
  lineage: Schema.Array(LineageEntry).pipe(Schema.minItems(1), Schema.maxItems(lineageShownMax)).annotations(rare),
  seats: Schema.Record({ key: Schema.String, value: SeatView }).annotations(rare),
  /** Per seat: the last input applied, and the running hash of all that were. */
  acks: Schema.Record({ key: Schema.String, value: Schema.Tuple(InputNumber, Count) }),
  /** How the room's match stands; null where people come and go while the game is played. */
  match: Schema.NullOr(MatchView).annotations(rare),
  /** What was done by whoever is in charge, if anything was. */
  moderation: Schema.optionalWith(ModerationView, { exact: true }).annotations(rare),
  ended: Schema.Boolean.annotations(rare),
  /** The game's own view. */
  game: Schema.Unknown
})
export type RoomView = typeof RoomView.Type

/** What of a view all screens are told. What was applied of their own seat's inputs each is told apart, where ticks never end. */
export type SharedView = Omit<RoomView, "acks"> & Partial<Pick<RoomView, "acks">>

interface Shaped {
  /** Of the game's own views. */
  readonly View?: Schema.Schema.AnyNoContext
  readonly ordering?: "tick" | "committed"
}

export const gameViewOf = ({ View = Schema.Unknown }: Shaped): Schema.Schema.AnyNoContext => View

export const sharedViewOf = (game: Shaped): Schema.Schema<SharedView> => {
  const { acks, ...shared } = { ...RoomView.fields, game: gameViewOf(game) }
  return Schema.Struct(game.ordering === "committed" ? { ...shared, acks } : shared) as Schema.Schema.AnyNoContext
}
