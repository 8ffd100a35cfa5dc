/** The world as a game for hostless. */
import { game, Schema, Spatial, withoutDraft } from "hostless/games"
import { range, rulesOf, tickRate } from "./rules.mjs"

const Position = Schema.Int.pipe(Schema.between(0, 65_535))
const Direction = Schema.Literal(-1, 0, 1)
const Thing = Schema.Struct({ id: Schema.Int, x: Position, y: Position, kind: Schema.Int.pipe(Schema.between(0, 255)) })
const Player = Schema.Struct({ id: Schema.Int, x: Position, y: Position, dx: Direction, dy: Direction })
const visible = { players: Schema.Array(Player), things: Schema.Array(Thing) }

const everything = {
  View: Schema.Struct({ tick: Schema.Int, ...visible }),
  view: ({ players, things, tick }) => ({ tick, players, things })
}

const withinRange = {
  View: Schema.Struct({ tick: Schema.Int }),
  view: ({ tick }) => ({ tick }),
  PrivateView: Schema.Struct(visible),
  privateView: ({ players, things }, seat) => {
    const self = players.find(({ id }) => id === seat)
    return { players: Spatial.near(players, self, range), things: Spatial.near(things, self, range) }
  }
}

export const gameOf = (row) => {
  const { advance, initial, spawn, walk } = rulesOf(row)
  return game({
    name: "world",
    tickRate,
    players: { max: 128 },
    State: Schema.Struct({ tick: Schema.Int, joins: Schema.Int, ...visible }),
    Input: Schema.Struct({ dx: Direction, dy: Direction }),
    setup: () => ({ tick: 0, joins: 0, players: [], things: initial() }),
    join: (state, { seat }) => {
      state.players.push({ id: seat, ...spawn(state.joins++) })
    },
    leave: (state, { seat }) => {
      state.players = state.players.filter(({ id }) => id !== seat)
    },
    step: withoutDraft(({ joins, players, things, tick }, inputs) => {
      const turns = new Map(inputs.map(({ input, seat }) => [seat, input]))
      const walked = (player) => {
        const { dx, dy } = turns.get(player.id) ?? player
        return { id: player.id, x: walk(player.x, dx), y: walk(player.y, dy), dx, dy }
      }
      return { tick: tick + 1, joins, players: players.map(walked), things: advance(things, tick) }
    }),
    ...row.hasRange ? withinRange : everything
  })
}
