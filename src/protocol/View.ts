/** The view of a room that clients receive, either in full (a snapshot) or as a delta against an earlier view. */
import { Schema } from "effect"
import { announcedFields } from "./Announced.ts"
import { ContextView } from "./ContextView.ts"
import { Clock, Count, InputNumber, PeerId, Profile, RoomId, SeatId, Seq } from "./Ids.ts"
import { LineageEntry } from "./Lineage.ts"
import { MatchView, RoomOptions } from "./Match.ts"
import { ModerationView } from "./Moderation.ts"
import { optional } from "./Optional.ts"
import { rare } from "./Wire.ts"

/** The public part of a seat, without its token or token hash. */
export const SeatView = Schema.Struct({
  profile: Profile,
  node: PeerId,
  away: Schema.Boolean
})
export type SeatView = typeof SeatView.Type

const Ack = Schema.Tuple(InputNumber, Count)

const announced = announcedFields()

/** The maximum number of lineage entries in a view. */
export const lineageShownMax = 8

/** Objects are keyed by seat (decimal), so that deltas touch only what changed. */
export const RoomView = Schema.Struct({
  room: RoomId.annotations(rare),
  seq: Seq,
  clock: Clock,
  /** The room's recent reigns, oldest first. They show whether this view continues the same log as an earlier one. */
  lineage: Schema.Array(LineageEntry).pipe(Schema.minItems(1), Schema.maxItems(lineageShownMax)).annotations(rare),
  seats: Schema.Record({ key: Schema.String, value: SeatView }).annotations(rare),
  /**
   * For each seat, the last applied input and the running hash of all applied inputs. In a game with secrets a client
   * gets only its own seat's, because the inputs could be guessed from the hash.
   */
  acks: Schema.Record({ key: Schema.String, value: Ack }),
  /** The state of the room's match. Null for drop-in games, which have no matches. */
  match: Schema.NullOr(MatchView).annotations(rare),
  /** The moderation state, once the moderator or the rules have taken an action. */
  moderation: optional(ModerationView).annotations(rare),
  /** Set if the game has options. */
  options: optional(RoomOptions).annotations(rare),
  context: optional(ContextView).annotations(rare),
  ended: Schema.Boolean.annotations(rare),
  /** The recent events that the rules have announced to everyone. */
  events: announced.events,
  /** Those for each seat. In a game with secrets, a client gets only its own seat's, in `OwnView`. */
  seatEvents: announced.seatEvents,
  /** The game's own view. */
  game: Schema.Unknown,
  /** In a game with `prediction`, the game's whole state. */
  state: optional(Schema.Unknown)
})
export type RoomView = typeof RoomView.Type

/**
 * The part of a view that is the same for all clients. In tick-based games each client gets its own seat's ack
 * separately.
 */
export type SharedView = Omit<RoomView, "acks"> & Partial<Pick<RoomView, "acks">>

/** In a game with secrets, the part of a view that only one seat's client receives. */
export const OwnView = Schema.Struct({
  seat: SeatId.annotations(rare),
  ack: Ack,
  /** The result of the game's `privateView`. Null if it has none, or if the seat has not joined the game. */
  privateView: Schema.Unknown,
  /** Set if the turn is hidden, and this seat may move. */
  hasTurn: optional(Schema.Literal(true)).annotations(rare),
  /** The recent events that the rules have announced to this seat. */
  events: announced.events
})
export type OwnView = typeof OwnView.Type

interface Shaped {
  /** The schema of the game's views. */
  readonly View?: Schema.Schema.AnyNoContext
  readonly PrivateView?: Schema.Schema.AnyNoContext
  readonly Event?: Schema.Schema.AnyNoContext
  readonly hasSecrets?: true
  readonly ordering?: "tick" | "committed"
}

/** Whether the game hides part of its state from players. */
export const hasSecrets = (game: Pick<Shaped, "hasSecrets" | "PrivateView">): boolean =>
  game.hasSecrets === true || game.PrivateView !== undefined

/** Null is for a client without a seat. */
export const ownViewOf = ({ Event, PrivateView }: Shaped): Schema.Schema<OwnView | null> => {
  const privateView = PrivateView === undefined ? Schema.Null : Schema.NullOr(PrivateView)
  const { events: _, ...always } = { ...OwnView.fields, privateView }
  return Schema.NullOr(
    Schema.Struct(Event === undefined ? always : { ...always, events: announcedFields(Event).events })
  ) as Schema.Schema.AnyNoContext
}

export const gameViewOf = ({ View = Schema.Unknown }: Shaped): Schema.Schema.AnyNoContext => View

export const sharedViewOf = (game: Shaped): Schema.Schema<SharedView> => {
  const { acks, events: _, seatEvents: __, state: ___, ...always } = {
    ...RoomView.fields,
    game: gameViewOf(game)
  }
  const shared = { ...always, ...(game.Event !== undefined && announcedFields(game.Event)) }
  return Schema.Struct(game.ordering === "committed" ? { ...shared, acks } : shared) as never
}
