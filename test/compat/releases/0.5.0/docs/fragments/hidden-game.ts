import { Schema } from "effect"
import { define, SecretRandom } from "hostless/games"

const Cards = Schema.Array(Schema.Int)
const State = Schema.Struct({
  random: SecretRandom.Schema,
  deck: Cards,
  hands: Schema.Record({ key: Schema.String, value: Cards })
})

export default define({
  name: "deal",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 1, max: 4 },
  State,
  Input: Schema.Null,
  initial: (_seed, _options, secret): typeof State.Type => {
    const [deck, random] = SecretRandom.shuffle(secret, Array.from({ length: 52 }, (_, card) => card))
    return { random, deck, hands: {} }
  },
  join: (state, seat) => ({
    ...state,
    deck: state.deck.slice(5),
    hands: { ...state.hands, [seat]: state.deck.slice(0, 5) }
  }),
  leave: (state) => state,
  View: Schema.Struct({ cardsLeft: Schema.Int }),
  view: (state) => ({ cardsLeft: state.deck.length }),
  PrivateView: Schema.Struct({ hand: Cards }),
  privateView: (state, seat) => ({ hand: state.hands[seat] ?? [] }),
  outcome: () => ({ standings: [], winner: null, over: false })
})
