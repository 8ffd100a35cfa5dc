/**
 * The rules. Every node applies the same inputs and gets the same state, so any of them can take over when the host
 * dies.
 */
import { Schema } from "effect"
import { define, Random } from "hostless/games"

/** The size of the field in cells. A player who leaves on one side comes back on the other. */
export const field = { width: 24, height: 16 }

const Direction = Schema.Literal(-1, 0, 1)
const Place = Schema.Struct({ x: Schema.Int, y: Schema.Int })
const Player = Schema.Struct({ ...Place.fields, dx: Direction, dy: Direction, score: Schema.Int })

/** @param {Random.Random} random */
const somewhere = (random) => {
  const [x, then] = Random.nextInt(random, field.width)
  const [y, next] = Random.nextInt(then, field.height)
  return { place: { x, y }, random: next }
}

/** @param {number} value @param {number} size */
const around = (value, size) => (value + size) % size

/** @param {number} from @param {number} to @returns {-1 | 0 | 1} */
const towards = (from, to) => from < to ? 1 : from > to ? -1 : 0

export default define({
  name: "my-tick",
  // Increase this when the rules change. Nodes with different versions do not play together.
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 1, max: 8 },
  State: Schema.Struct({
    players: Schema.Record({ key: Schema.String, value: Player }),
    coin: Place,
    random: Schema.Tuple(Schema.Number, Schema.Number, Schema.Number, Schema.Number)
  }),
  Input: Schema.Struct({ dx: Direction, dy: Direction }),
  initial: (seed) => {
    const { place, random } = somewhere(Random.make(seed))
    return { players: {}, coin: place, random }
  },
  join: (state, seat) => {
    const { place, random } = somewhere(state.random)
    return { ...state, random, players: { ...state.players, [seat]: { ...place, dx: 0, dy: 0, score: 0 } } }
  },
  leave: (state, seat) => ({
    ...state,
    players: Object.fromEntries(Object.entries(state.players).filter(([key]) => key !== String(seat)))
  }),
  /** One tick: every player moves one cell, and a player who reaches the coin collects it. */
  step: (state, inputs) => {
    const players = { ...state.players }
    let { coin, random } = state
    for (const { input, seat } of inputs) players[seat] = { ...players[seat], ...input }
    for (const seat of Object.keys(players)) {
      const { dx, dy, score, x, y } = players[seat]
      const place = { x: around(x + dx, field.width), y: around(y + dy, field.height) }
      const hasIt = place.x === coin.x && place.y === coin.y
      players[seat] = { ...place, dx, dy, score: score + (hasIt ? 1 : 0) }
      if (hasIt) ({ place: coin, random } = somewhere(random))
    }
    return { players, coin, random }
  },
  /** The part of the state that is sent to clients. */
  view: ({ coin, players }) => ({ field, players, coin }),
  outcome: ({ players }) => ({
    standings: Object.entries(players).map(([seat, { score }]) => ({ seat: Number(seat), score, gamesWon: 0 })),
    winner: null,
    over: false
  }),
  /** A computer player. It thinks once per tick. */
  bot: {
    start: null,
    think: ({ coin, players }, seat) => {
      const me = players[seat]
      return { input: { dx: towards(me.x, coin.x), dy: towards(me.y, coin.y) }, memory: null }
    }
  }
})
