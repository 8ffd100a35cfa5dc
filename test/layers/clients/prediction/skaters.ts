import { Schema } from "effect"
import {
  type Context,
  type Draft,
  game,
  type PlayerContext,
  type SeatInput,
  Wire
} from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

const Place = Schema.Number.annotations(Wire.fixed({ min: -1_000, max: 1_000, step: 1 }))
const Direction = Schema.Literal(-1, 0, 1)
const bySeat = <A>(value: Schema.Schema<A>) => Schema.Record({ key: Schema.String, value })

export const State = Schema.Struct({
  steps: Schema.Int,
  skaters: bySeat(Schema.Struct({ x: Place, dx: Direction, turns: Schema.Int })),
  /** The first skater to pass `flagAt`. */
  flag: Schema.NullOr(Schema.Int),
  /** The buyer of each of the two hats. */
  hats: Schema.Array(Schema.Int)
})

export type State = Draft<typeof State.Type>

export const speed = 0.3
export const flagAt = 10

export const step = (state: State, inputs: ReadonlyArray<SeatInput<-1 | 0 | 1>>, ctx: Context): void => {
  state.steps++
  for (const { input, seat } of inputs) {
    const skater = state.skaters[seat]!
    skater.dx = input
    skater.turns++
    if (input !== 0) ctx.announce({ type: "turn", seat })
  }
  for (const [seat, skater] of Object.entries(state.skaters)) {
    skater.x += skater.dx * speed
    if (state.flag !== null || skater.x <= flagAt) continue
    state.flag = Number(seat)
    ctx.announce({ type: "flag", seat: state.flag })
  }
}

export const view = ({ flag, hats, skaters, steps }: typeof State.Type): typeof State.Type => ({
  flag,
  hats,
  skaters,
  steps
})

const definition = {
  name: "skaters",
  tickRate: 60,
  players: { max: 4 },
  prediction: true,
  State,
  Input: Direction,
  Event: Schema.Struct({ type: Schema.Literal("turn", "flag", "hat", "receipt"), seat: Schema.Int }),
  setup: (): State => ({ steps: 0, skaters: {}, flag: null, hats: [] }),
  join: (state: State, { seat }: PlayerContext) => state.skaters[seat] = { x: 0, dx: 0, turns: 0 },
  leave: (state: State, { seat }: PlayerContext) => delete state.skaters[seat],
  step,
  moves: {
    buy: (state: State, ctx: PlayerContext) => {
      const { seat } = ctx
      if (state.hats.length === 2) return ctx.refuse("Sold out.")
      state.hats.push(seat)
      ctx.announce({ type: "hat", seat })
      ctx.announce({ type: "receipt", seat })
    }
  },
  view
}

/** Skaters on a line. Every input counts as a turn, so a lost or doubled one shows in the state. */
export const Skaters = game(definition)

export const skatersWith = (changes: Definition): typeof Skaters =>
  game({ ...definition, ...changes } as never) as never

export const track = ({ skaters }: typeof State.Type) =>
  Object.fromEntries(Object.entries(skaters).map(([seat, { x }]) => [seat, [x]]))
