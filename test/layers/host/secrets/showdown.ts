/**
 * A small card game. Players swap cards with the deck, pick one in secret with an input, and reveal it. Seat 2 is always
 * dealt the same hand, so two rooms differ only in what is hidden from it.
 */
import { Schema } from "effect"
import { define, refuse } from "../../../../src/games/Game.ts"
import * as SecretRandom from "../../../../src/games/SecretRandom.ts"

const Cards = Schema.Array(Schema.Int.pipe(Schema.between(0, 51)))
const bySeat = <A>(value: Schema.Schema<A>) => Schema.Record({ key: Schema.String, value })
const Hand = Schema.Struct({ cards: Cards, pick: Schema.Int })
export type Hand = typeof Hand.Type
const State = Schema.Struct({ random: SecretRandom.Schema, deck: Cards, hands: bySeat(Hand), table: Cards })
export type State = typeof State.Type
const View = Schema.Struct({ deck: Schema.Int, hands: bySeat(Schema.Int), table: Cards })
export type View = typeof View.Type

export const fixedHand = [0, 1, 2]

const withHand = (state: State, seat: number, change: Partial<Hand>): State => ({
  ...state,
  hands: { ...state.hands, [seat]: { ...state.hands[seat]!, ...change } }
})

/** Shuffles a card back into the deck and draws another. */
const swap = (state: State, seat: number, card: number): State => {
  const [[drawn, ...deck], random] = SecretRandom.shuffle(state.random, [...state.deck, card])
  const cards = state.hands[seat]!.cards.map((held) => held === card ? drawn! : held)
  return withHand({ ...state, deck, random }, seat, { cards })
}

export const showdown = (ordering: "tick" | "committed") =>
  define({
    name: "showdown",
    version: 1,
    tickRate: 10,
    ordering,
    seats: { min: 1, max: 8 },
    State,
    View,
    PrivateView: Hand,
    Input: Schema.Literal(0, 1, 2),
    Action: Schema.Union(Schema.Literal("reveal"), Schema.Struct({ swap: Schema.Int })),
    initial: (_seed, _options, secret): State => {
      const [deck, random] = SecretRandom.shuffle(secret, Array.from({ length: 49 }, (_, card) => card + 3))
      return { random, deck, hands: {}, table: [] }
    },
    join: (state, seat) =>
      seat === 2
        ? withHand(state, seat, { cards: fixedHand, pick: 0 })
        : withHand({ ...state, deck: state.deck.slice(3) }, seat, { cards: state.deck.slice(0, 3), pick: 0 }),
    leave: ({ hands, ...state }, seat) => {
      const { [seat]: hand, ...others } = hands
      return { ...state, hands: others, deck: [...state.deck, ...hand!.cards] }
    },
    step: (state, inputs) => inputs.reduce((now, { input, seat }) => withHand(now, seat, { pick: input }), state),
    onAction: (state, action, seat) => {
      const { cards, pick } = state.hands[seat]!
      if (action === "reveal") return { ...state, table: cards.slice(pick, pick + 1) }
      return cards.includes(action.swap) ? swap(state, seat, action.swap) : refuse(`You hold ${cards.join(", ")}.`)
    },
    view: ({ deck, hands, table }): View => ({
      deck: deck.length,
      hands: Object.fromEntries(Object.entries(hands).map(([seat, { cards }]) => [seat, cards.length])),
      table
    }),
    ahead: (view) => view,
    privateView: (state, seat) => state.hands[seat]!,
    outcome: () => ({ standings: [], winner: null, over: false }),
    bot: {
      start: null,
      think: (_view, _seat, memory, random, { cards }) => ({
        input: random() < 0.3 ? Math.floor(random() * 3) as 0 | 1 | 2 : null,
        memory,
        action: random() < 0.3 ? { swap: cards[0] ?? 0 } : undefined
      })
    }
  })
