/**
 * The rules: push the other players off the melting ice. hostless handles the lobby, the countdown and pauses. It calls
 * `initial` and `join` when a match starts and `step` on every tick, and ends the match when `outcome` reports it over.
 */
import { Schema } from "effect"
import { define } from "hostless/games"

/** Distances are measured from the centre of the ice, and speeds are per tick. */
export const rules = { ice: 100, melting: 0.1, body: 10, push: 0.2, glide: 0.96, bounce: 0.6, pointsToWin: 3 }
const starts = [[-50, 0], [50, 0], [0, -50], [0, 50]]

const Direction = Schema.Literal(-1, 0, 1)
const Input = Schema.Struct({ dx: Direction, dy: Direction })
const Player = Schema.Struct({
  ...Input.fields,
  x: Schema.Number,
  y: Schema.Number,
  vx: Schema.Number,
  vy: Schema.Number,
  score: Schema.Int
})

/** Avoids Math.hypot, whose rounding differs between JavaScript engines. */
const length = (x, y) => Math.sqrt(x * x + y * y)

const each = (players, change) =>
  Object.fromEntries(Object.entries(players).map(([seat, player], at) => [seat, change(player, at)]))

const newRound = (players) => ({
  ice: rules.ice,
  players: each(players, (player, at) => ({ ...player, x: starts[at][0], y: starts[at][1], vx: 0, vy: 0 }))
})

const moved = (player, everybody) => {
  let vx = player.vx * rules.glide + player.dx * rules.push
  let vy = player.vy * rules.glide + player.dy * rules.push
  for (const other of everybody) {
    const apart = length(player.x - other.x, player.y - other.y)
    if (apart === 0 || apart >= 2 * rules.body) continue
    const force = rules.bounce * (2 * rules.body - apart) / apart
    vx += (player.x - other.x) * force
    vy += (player.y - other.y) * force
  }
  return { ...player, x: player.x + vx, y: player.y + vy, vx, vy }
}

const outcome = ({ players }) => {
  const standings = Object.entries(players).map(([seat, { score }]) => ({ seat: Number(seat), score, gamesWon: 0 }))
  const [first, second] = [...standings].sort((a, b) => b.score - a.score)
  const over = second === undefined || (first.score >= rules.pointsToWin && first.score > second.score)
  return { standings, over, winner: over ? first?.seat ?? null : null }
}

const towards = (from, to) => from < to - 3 ? 1 : from > to + 3 ? -1 : 0

export default define({
  name: "my-match",
  // Increase this when the rules change. Nodes with different versions do not play together.
  version: 1,
  tickRate: 30,
  ordering: "tick",
  seats: { min: 2, max: 4 },
  match: {
    // The options that a player chooses when creating a room.
    Options: Schema.Struct({ seats: Schema.Literal(2, 3, 4) }),
    defaults: { seats: 2 },
    players: ({ seats }) => ({ min: seats, max: seats }),
    absence: () => "bot"
  },
  State: Schema.Struct({ ice: Schema.Number, players: Schema.Record({ key: Schema.String, value: Player }) }),
  Input,
  initial: () => newRound({}),
  join: ({ players }, seat) => newRound({ ...players, [seat]: { dx: 0, dy: 0, score: 0 } }),
  leave: ({ players }, seat) => {
    const { [seat]: _gone, ...others } = players
    return newRound(others)
  },
  /** One tick. When a player falls off, everyone still on the ice scores a point. */
  step: (state, inputs) => {
    const steered = { ...state.players }
    for (const { input, seat } of inputs) steered[seat] = { ...steered[seat], ...input }
    const players = each(steered, (player) => moved(player, Object.values(steered)))
    const stands = ({ x, y }) => length(x, y) <= state.ice
    return Object.values(players).every(stands)
      ? { ice: Math.max(0, state.ice - rules.melting), players }
      : newRound(each(players, (player) => ({ ...player, score: player.score + (stands(player) ? 1 : 0) })))
  },
  /** The part of the state that is sent to clients. */
  view: (state) => ({ ...state, rules, winner: outcome(state).winner }),
  outcome,
  /** The bot thinks once per tick. It chases another player, and heads for the centre when it is near the edge. */
  bot: {
    start: null,
    think: ({ ice, players }, seat, memory, random) => {
      if (random() < 0.8) return { input: null, memory }
      const me = players[seat]
      const other = Object.values(players).find((player) => player !== me)
      const aim = other !== undefined && length(me.x, me.y) < 0.6 * ice ? other : { x: 0, y: 0 }
      return { input: { dx: towards(me.x, aim.x), dy: towards(me.y, aim.y + 10 * random() - 5) }, memory }
    }
  }
})
