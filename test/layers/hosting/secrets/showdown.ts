/**
 * A small card game. Players swap cards with the deck, pick one in secret with an input, and reveal it. Seat 2 is always
 * dealt the same hand, so two rooms differ only in what is hidden from it.
 */
import { Schema } from "effect"
import { game, move } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

const Cards = Schema.Array(Schema.Int.pipe(Schema.between(0, 51)))
const bySeat = <A>(value: Schema.Schema<A>) => Schema.Record({ key: Schema.String, value })
const Hand = Schema.Struct({ cards: Cards, pick: Schema.Int })
export type Hand = typeof Hand.Type
const State = Schema.Struct({ deck: Cards, hands: bySeat(Hand), table: Cards })
export type State = typeof State.Type
const View = Schema.Struct({ deck: Schema.Int, hands: bySeat(Schema.Int), table: Cards })
export type View = typeof View.Type

export const fixedHand = [0, 1, 2]

export const viewOf = ({ deck, hands, table }: State): View => ({
  deck: deck.length,
  hands: Object.fromEntries(Object.entries(hands).map(([seat, { cards }]) => [seat, cards.length])),
  table
})

export const showdown = (ordering: "tick" | "committed", changes: Definition = {}) =>
  game({
    name: "showdown",
    tickRate: 10,
    ordering,
    State,
    View,
    PrivateView: Hand,
    Input: Schema.Literal(0, 1, 2),
    setup: ({ random }) => (
      { deck: random.shuffle(Array.from({ length: 49 }, (_, card) => card + 3)), hands: {}, table: [] }
    ),
    join: ({ deck, hands }, { seat }) => {
      hands[seat] = { cards: seat === 2 ? [...fixedHand] : deck.splice(0, 3), pick: 0 }
    },
    leave: ({ deck, hands }, { seat }) => {
      deck.push(...hands[seat]!.cards)
      delete hands[seat]
    },
    step: ({ hands }, inputs) => {
      for (const { input, seat } of inputs) hands[seat]!.pick = input
    },
    moves: {
      reveal: (state, { seat }) => {
        const { cards, pick } = state.hands[seat]!
        state.table = cards.slice(pick, pick + 1)
      },
      // Shuffles a card back into the deck and draws another.
      swap: move(Schema.Int, (state, card, ctx) => {
        const { cards } = state.hands[ctx.seat]!
        if (!cards.includes(card)) return ctx.refuse(`You hold ${cards.join(", ")}.`)
        state.deck = ctx.random.shuffle([...state.deck, card])
        cards[cards.indexOf(card)] = state.deck.shift()!
      })
    },
    view: viewOf,
    ahead: (view) => view,
    privateView: (state, seat) => state.hands[seat]!,
    bot: ({ privateView: { cards }, random }) => {
      const input = random() < 0.3 && { input: Math.floor(random() * 3) as 0 | 1 | 2 }
      return random() < 0.3 ? { ...input, move: "swap", arg: cards[0] ?? 0 } : input || null
    },
    ...changes as {}
  })
