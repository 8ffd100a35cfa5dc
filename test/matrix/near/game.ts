/** A world whose objects stay in their lanes, so that a drawn position between two lanes is a glide. */
import {
  type Draft,
  game,
  type PlayerContext,
  Schema,
  type SeatInput,
  Spatial,
  withoutDraft
} from "../../../src/entries/games.ts"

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

const Sight = Schema.Struct({
  players: Schema.Record({ key: Schema.String, value: Player }),
  things: Schema.Array(Thing)
})
type Sight = typeof Sight.Type

const State = Schema.Struct({ tick: Schema.Int, ...Sight.fields })
type State = typeof State.Type

type Inputs = ReadonlyArray<SeatInput<number>>

const nextOf = ({ players, tick }: State, inputs: Inputs): State => {
  const held = new Map(inputs.map(({ input, seat }) => [`${seat}`, input]))
  const moved = Object.entries(players).map(([seat, player]) => [seat, walk(player, held.get(seat))] as const)
  return { tick: tick + 1, players: Object.fromEntries(moved), things: thingsAt(tick + 1) }
}

const definition = {
  name: "lanes",
  players: { max: 256 },
  State,
  Input: Schema.Literal(-1, 0, 1),
  setup: (): State => ({ tick: 0, players: {}, things: thingsAt(0) }),
  join: (state: Draft<State>, { seat }: PlayerContext) => state.players[seat] = { x: 0, y: 10 * seat, dx: 0, life: 0 },
  moves: {
    respawn: (state: Draft<State>, { seat }: PlayerContext) => {
      const me = state.players[seat]!
      me.y = -me.y
      me.life++
    }
  },
  step: (state: Draft<State>, inputs: Inputs) => void Object.assign(state, nextOf(state, inputs)),
  View: Schema.Int,
  view: ({ tick }: State) => tick,
  PrivateView: Sight,
  privateView: ({ players, things }: State, seat: number): Sight => ({
    players: Spatial.near(players, players[seat]!, sight),
    things: Spatial.near(things, players[seat]!, sight)
  }),
  predictPrivate: (seen: Sight, seat: number, inputs: ReadonlyArray<number>): Sight => ({
    ...seen,
    players: { ...seen.players, [seat]: walk(seen.players[seat]!, inputs.at(-1)) }
  })
}

export const lanes = game(definition)

export const trackPrivate = ({ players, things }: Sight) =>
  Object.fromEntries([
    ...things.map(({ id, x, y }) => [id, [x, y]] as const),
    ...Object.entries(players).map(([seat, { life, x, y }]) => [`${seat}:${life}`, [x, y]] as const)
  ])

export const lanesMatch = (players: number): typeof lanes =>
  game({ ...definition, players: { min: players, max: players } }) as typeof lanes

/** Its `step` searches a list of its own, and only then moves the things to their places. */
export const movingInPlace = game({
  ...definition,
  step: withoutDraft((state: State, inputs: Inputs) => {
    const next = nextOf(state, inputs)
    const things = next.things.map((thing) => ({ ...thing, x: -thing.x + 300 }))
    Spatial.near(things, { x: 0, y: 0 }, 1)
    things.forEach((thing, at) => thing.x = next.things[at]!.x)
    return { ...next, things }
  })
}) as typeof lanes
