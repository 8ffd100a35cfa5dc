import { game, Schema } from "hostless/games"

const Cards = Schema.Array(Schema.Int)

export default game({
  name: "deal",
  State: Schema.Struct({ deck: Cards, hands: Schema.Record({ key: Schema.String, value: Cards }) }),
  setup: (ctx) => ({ deck: ctx.random.shuffle(Array.from({ length: 52 }, (_, card) => card)), hands: {} }),
  join: (state, ctx) => {
    state.hands[ctx.seat] = state.deck.splice(0, 5)
  },
  view: (state) => ({ cardsLeft: state.deck.length }),
  privateView: (state, seat) => ({ hand: state.hands[seat] ?? [] })
})
