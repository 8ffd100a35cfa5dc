import { game, Random, Schema, Spatial, withoutDraft } from "hostless/games"

export const size = 4000
export const sight = 400

const Direction = Schema.Struct({ dx: Schema.Literal(-1, 0, 1), dy: Schema.Literal(-1, 0, 1) })
const Berry = Schema.Struct({ id: Schema.Int, x: Schema.Int, y: Schema.Int })
const Player = Schema.Struct({ seat: Schema.Int, x: Schema.Int, y: Schema.Int, heading: Direction, score: Schema.Int })
type Player = typeof Player.Type

const grow = (id: number) => {
  const random = Random.source(id)
  return { id, x: Math.floor(random() * size), y: Math.floor(random() * size) }
}

/** One tick of one player. Both `step` and `predictPrivate` use it, so they agree. */
const walk = (player: Player, heading = player.heading): Player => {
  const along = (from: number, by: number) => Math.max(0, Math.min(size, from + 10 * by))
  return { ...player, heading, x: along(player.x, heading.dx), y: along(player.y, heading.dy) }
}

export default game({
  name: "meadow",
  players: { max: 100 },
  State: Schema.Struct({ players: Schema.Array(Player), berries: Schema.Array(Berry) }),
  Input: Direction,
  setup: () => ({ players: [], berries: Array.from({ length: 2000 }, (_, id) => grow(id)) }),
  join: (state, { seat }) => {
    state.players.push({ seat, x: size / 2, y: size / 2, heading: { dx: 0, dy: 0 }, score: 0 })
  },
  leave: (state, { seat }) => {
    state.players = state.players.filter((player) => player.seat !== seat)
  },
  step: withoutDraft((state, inputs) => {
    const headings = new Map<number, Player["heading"]>(inputs.map(({ input, seat }) => [seat, input]))
    const eaten = new Set<typeof Berry.Type>()
    const players = state.players.map((before) => {
      const player = walk(before, headings.get(before.seat))
      const found = Spatial.near(state.berries, player, 25).filter((berry) => !eaten.has(berry))
      for (const berry of found) eaten.add(berry)
      return { ...player, score: player.score + found.length }
    })
    // An unchanged list keeps its index.
    if (eaten.size === 0) return { ...state, players }
    return { players, berries: state.berries.map((berry) => eaten.has(berry) ? grow(berry.id + 2000) : berry) }
  }),

  View: Schema.Struct({ best: Schema.Int }),
  view: ({ players }) => ({ best: Math.max(0, ...players.map(({ score }) => score)) }),

  PrivateView: Schema.Struct({ me: Player, others: Schema.Array(Player), berries: Schema.Array(Berry) }),
  privateView: ({ berries, players }, seat) => {
    const me = players.find((player) => player.seat === seat)!
    const others = Spatial.near(players, me, sight).filter((player) => player !== me)
    return { me, others, berries: Spatial.near(berries, me, sight) }
  },
  predictPrivate: (seen, _seat, inputs) => ({ ...seen, me: walk(seen.me, inputs.at(-1)) })
})
