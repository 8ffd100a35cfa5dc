/** A world whose objects stay in their lanes, so that a drawn position between two lanes is a glide. */
import { define, Schema, Spatial } from "../../../src/entries/games.ts"

export const sight = 100
export const speed = 4

const Thing = Schema.Struct({ id: Schema.String, x: Schema.Int, y: Schema.Int })
const Player = Schema.Struct({ x: Schema.Int, y: Schema.Int, dx: Schema.Int, life: Schema.Int })
type Player = typeof Player.Type

const rocks = Array.from({ length: 60 }, (_, at) => ({ id: `rock${at}`, x: 20 * at - 400, y: 60 }))

/** The ghost is out of everybody's sight for one tick, and then returns in the next lane. */
export const thingsAt = (tick: number): ReadonlyArray<typeof Thing.Type> => [
  { id: "ghost", x: 0, y: tick % 4 === 0 ? 5_000 : 10 * (Math.floor(tick / 4) % 7) },
  { id: "shuttle", x: speed * Math.abs(tick % 40 - 20), y: 0 },
  ...rocks
]

const walk = (player: Player, dx = player.dx): Player => ({ ...player, dx, x: player.x + speed * dx })

export const lanes = define({
  name: "lanes",
  seats: { min: 1, max: 1_000 },
  State: Schema.Struct({
    tick: Schema.Int,
    players: Schema.Record({ key: Schema.String, value: Player }),
    things: Schema.Array(Thing)
  }),
  Input: Schema.Literal(-1, 0, 1),
  Action: Schema.Literal("respawn"),
  initial: () => ({ tick: 0, players: {}, things: thingsAt(0) }),
  join: (state, seat) => ({ ...state, players: { ...state.players, [seat]: { x: 0, y: 10 * seat, dx: 0, life: 0 } } }),
  onAction: (state, _, seat) => {
    const me = state.players[seat]!
    return { ...state, players: { ...state.players, [seat]: { ...me, y: -me.y, life: me.life + 1 } } }
  },
  step: ({ players, tick }, inputs) => {
    const held = new Map(inputs.map(({ input, seat }) => [`${seat}`, input]))
    const moved = Object.entries(players).map(([seat, player]) => [seat, walk(player, held.get(seat))] as const)
    return { tick: tick + 1, players: Object.fromEntries(moved), things: thingsAt(tick + 1) }
  },
  View: Schema.Int,
  view: ({ tick }) => tick,
  PrivateView: Schema.Struct({
    players: Schema.Record({ key: Schema.String, value: Player }),
    things: Schema.Array(Thing)
  }),
  privateView: ({ players, things }, seat) => ({
    players: Spatial.near(players, players[seat]!, sight),
    things: Spatial.near(things, players[seat]!, sight)
  }),
  predictPrivate: (seen, seat, inputs) => ({
    ...seen,
    players: { ...seen.players, [seat]: walk(seen.players[seat]!, inputs.at(-1)) }
  })
})

export const trackPrivate = ({ players, things }: ReturnType<typeof lanes.privateView>) =>
  Object.fromEntries([
    ...things.map(({ id, x, y }) => [id, [x, y]] as const),
    ...Object.entries(players).map(([seat, { life, x, y }]) => [`${seat}:${life}`, [x, y]] as const)
  ])

export const lanesMatch = (players: number): typeof lanes => ({
  ...lanes,
  match: {
    Options: Schema.Struct({}),
    defaults: {},
    players: () => ({ min: players, max: players }),
    absence: () => "forfeit"
  }
})

/** Its `step` searches a list of its own, and only then moves the things to their places. */
export const movingInPlace: typeof lanes = {
  ...lanes,
  step: (state, inputs) => {
    const next = lanes.step(state, inputs)
    const things = next.things.map((thing) => ({ ...thing, x: -thing.x + 300 }))
    Spatial.near(things, { x: 0, y: 0 }, 1)
    things.forEach((thing, at) => thing.x = next.things[at]!.x)
    return { ...next, things }
  }
}
