/**
 * The rules. Every node applies the same inputs and gets the same state, so any of them can take over when the host
 * dies.
 */
import { game, Schema } from "hostless/games"

/** The size of the field in cells. A player who leaves on one side comes back on the other. */
export const field = { width: 24, height: 16 }

const Direction = Schema.Literal(-1, 0, 1)
const Place = Schema.Struct({ x: Schema.Int, y: Schema.Int })
const Player = Schema.Struct({ ...Place.fields, dx: Direction, dy: Direction, score: Schema.Int })

/** @param {import("hostless/games").Dice} random */
const somewhere = (random) => ({ x: random.int(0, field.width - 1), y: random.int(0, field.height - 1) })

/** @param {number} value @param {number} size */
const around = (value, size) => (value + size) % size

/** @param {number} from @param {number} to @returns {-1 | 0 | 1} */
const towards = (from, to) => from < to ? 1 : from > to ? -1 : 0

export default game({
  name: "my-game",
  // Increase this when the state changes, and add `migrations` to continue stored matches, or `startsAfreshAt`.
  version: 1,
  tickRate: 10,
  players: { max: 8 },
  State: Schema.Struct({ players: Schema.Record({ key: Schema.String, value: Player }), coin: Place }),
  Input: Schema.Struct({ dx: Direction, dy: Direction }),
  setup: ({ random }) => ({ players: {}, coin: somewhere(random) }),
  join: (state, { random, seat }) => {
    state.players[seat] = { ...somewhere(random), dx: 0, dy: 0, score: 0 }
  },
  leave: (state, { seat }) => {
    delete state.players[seat]
  },
  /** One tick: every player moves one cell, and a player who reaches the coin collects it. */
  step: (state, inputs, { random }) => {
    for (const { input, seat } of inputs) Object.assign(state.players[seat], input)
    for (const player of Object.values(state.players)) {
      player.x = around(player.x + player.dx, field.width)
      player.y = around(player.y + player.dy, field.height)
      if (player.x !== state.coin.x || player.y !== state.coin.y) continue
      player.score += 1
      state.coin = somewhere(random)
    }
  },
  /** What is sent to clients. */
  view: ({ coin, players }) => ({ field, players, coin }),
  scores: ({ players }) => Object.fromEntries(Object.entries(players).map(([seat, { score }]) => [seat, score])),
  /** A computer player. It thinks once per tick. */
  bot: ({ seat, view: { coin, players } }) => {
    const me = players[seat]
    return { input: { dx: towards(me.x, coin.x), dy: towards(me.y, coin.y) } }
  }
})
