/** The shapes of the game's data. Every type follows from them. */
import { Schema } from "effect"
import { SecretRandom } from "hostless/games"
import { allCards, rules, suits } from "./cards.ts"

const Card = Schema.Literal(...allCards)
const Cards = Schema.Array(Card)
const Seat = Schema.Int
const bySeat = <A>(value: Schema.Schema<A>) => Schema.Record({ key: Schema.String, value })
const Lines = Schema.Array(Schema.Struct({ id: Schema.Int, name: Schema.String, text: Schema.String }))

export const Action = Schema.Union(
  Schema.TaggedStruct("play", { card: Card }),
  // Plays a card face down as an eight, and names the suit to follow.
  Schema.TaggedStruct("claim", { card: Card, suit: Schema.Literal(...suits) }),
  Schema.TaggedStruct("call", {}),
  Schema.TaggedStruct("draw", {}),
  Schema.TaggedStruct("chat", { text: Schema.String.pipe(Schema.minLength(1), Schema.maxLength(rules.chatLength)) })
)
export type Action = typeof Action.Type

/** The part of the state that everyone may see. */
export const Table = Schema.Struct({
  players: bySeat(Schema.Struct({ name: Schema.String, points: Schema.Int })),
  pointsToWin: Schema.Int,
  /** The card to follow. If it is face down, this is only what its player claimed. */
  top: Card,
  faceDown: Schema.Boolean,
  /** The seat whose claim can be called now. */
  suspect: Schema.NullOr(Seat),
  /** Null between two hands. */
  turn: Schema.NullOr(Seat),
  moves: Lines,
  chat: Lines
})

export const State = Schema.Struct({
  ...Table.fields,
  timer: Schema.Int,
  hands: bySeat(Cards),
  deck: Cards,
  pile: Cards,
  random: SecretRandom.Schema
})
export type State = typeof State.Type

/** Everyone receives this. A field of the state stays secret unless it is in `Table`. */
export const View = Schema.Struct({
  ...Table.fields,
  handSizes: bySeat(Schema.Int),
  seconds: Schema.Int,
  winner: Schema.NullOr(Seat)
})
export type View = typeof View.Type

/** Only the seat's own player receives this. */
export const PrivateView = Schema.Struct({ hand: Cards })
export type PrivateView = typeof PrivateView.Type
