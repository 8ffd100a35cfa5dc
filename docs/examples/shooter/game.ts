import { game, move, Schema } from "hostless/games"

export const field = { width: 600, height: 300 }
export const radius = 12
const speed = 8
const health = 3

const Direction = Schema.Literal(-1, 0, 1)
const Shooter = Schema.Struct({
  x: Schema.Int,
  y: Schema.Int,
  heading: Direction,
  health: Schema.Int,
  hits: Schema.Int
})
type Shooters = Readonly<Record<string, typeof Shooter.Type>>

/** The game's `rewind` and the page's `track` share this function. */
export const pointsOf = (shooters: Shooters) =>
  Object.fromEntries(Object.entries(shooters).map(([seat, { x, y }]) => [seat, [x, y]]))

const walk = (shooter: typeof Shooter.Type, heading = shooter.heading) => (
  { ...shooter, heading, x: Math.max(0, Math.min(field.width, shooter.x + speed * heading)) }
)

export default game({
  name: "shooter",
  tickRate: 30,
  State: Schema.Record({ key: Schema.String, value: Shooter }),
  Input: Direction,
  setup: () => ({}),
  join: (state, ctx) => {
    state[ctx.seat] = { x: 300, y: 50 + (ctx.seat * 50) % 250, heading: 0, health, hits: 0 }
  },
  leave: (state, ctx) => {
    delete state[ctx.seat]
  },
  step: (state, inputs) => {
    for (const { input, seat } of inputs) state[seat]!.heading = input
    for (const [seat, shooter] of Object.entries(state)) state[seat] = walk(shooter)
  },
  predict: (view, seat, inputs) => seat in view ? { ...view, [seat]: walk(view[seat]!, inputs.at(-1)) } : view,

  rewind: { ms: 500, of: pointsOf, snapBeyond: 2 * speed },
  moves: {
    fire: move(Schema.Tuple(Schema.Finite, Schema.Finite), (state, [x, y], ctx) => {
      for (const [seat, [atX, atY]] of Object.entries(ctx.seen(ctx.seat))) {
        const isHit = (atX! - x) ** 2 + (atY! - y) ** 2 <= radius ** 2
        if (!isHit || seat === String(ctx.seat)) continue
        state[ctx.seat]!.hits++
        if (--state[seat]!.health > 0) continue
        Object.assign(state[seat]!, { x: ctx.random.int(0, field.width), health })
        ctx.forget(seat)
      }
    })
  }
})
