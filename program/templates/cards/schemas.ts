/** The shapes of the game's data. Every type follows from them. */
import { type Draft, Schema } from "hostless/games"
import { allCards, rules, suits } from "./cards.ts"

export const Card = Schema.Literal(...allCards)
const Cards = Schema.Array(Card)
const Seat = Schema.Int
const bySeat = <A>(value: Schema.Schema<A>) => Schema.Record({ key: Schema.String, value })

export const Lines = Schema.Array(Schema.Struct({ id: Schema.Int, name: Schema.String, text: Schema.String }))
export type Lines = Draft<typeof Lines.Type>

export const Claim = Schema.Struct({ card: Card, suit: Schema.Literal(...suits) })
export const Message = Schema.String.pipe(Schema.minLength(1), Schema.maxLength(rules.chatLength))

/** The part of the state that everyone may see. */
const Table = Schema.Struct({
  points: bySeat(Schema.Int),
  /** The card to follow. If it is face down, this is only what its player claimed. */
  top: Card,
  faceDown: Schema.Boolean,
  /** The seat whose claim can be called now. */
  suspect: Schema.NullOr(Seat),
  log: Lines
})

export const State = Schema.Struct({ ...Table.fields, hands: bySeat(Cards), deck: Cards, pile: Cards })
export type State = Draft<typeof State.Type>

/** Everyone receives this. A view with any other field is never sent. */
export const View = Schema.Struct({ ...Table.fields, handSizes: bySeat(Schema.Int) })
export type View = typeof View.Type

/** Only the seat's own player receives this. */
export const PrivateView = Schema.Struct({ hand: Cards })
export type PrivateView = typeof PrivateView.Type
