/** A game by post: each move may set a deadline, which emits that move's number. */
import { Schema } from "effect"
import { type AnyGame, define, emit, setDeadline } from "../../../../src/entries/games.ts"

export const dayMs = 24 * 60 * 60 * 1_000

const Numbers = Schema.Array(Schema.Int)
const fields = { moves: Numbers, armed: Schema.Int, fired: Numbers, sleptMs: Schema.Number }

export const post = define({
  name: "post",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 1, max: 2 },
  lifetime: { roomMs: 30 * dayMs },
  State: Schema.Struct(fields),
  Input: Schema.Null,
  Action: Schema.Struct({ move: Schema.Int, withinMs: Schema.optional(Schema.Int) }),
  Effect: Schema.Int,
  initial: () => ({ moves: [], armed: 0, fired: [], sleptMs: 0 }),
  join: (state) => state,
  leave: (state) => state,
  step: (state) => state,
  onAction: (state, { move, withinMs }) => {
    const next = { ...state, moves: [...state.moves, move] }
    return withinMs === undefined ? next : setDeadline({ ...next, armed: move }, withinMs)
  },
  onDeadline: (state) => emit({ ...state, fired: [...state.fired, state.armed] }, state.armed),
  onWake: (state, sleptMs) => ({ ...state, sleptMs: state.sleptMs + sleptMs }),
  view: (state) => state,
  outcome: () => ({ standings: [], winner: null, over: false })
})

export const lasting = (lifetime: NonNullable<AnyGame["lifetime"]>): AnyGame => ({ ...post, lifetime })

/** Version 2, whose state has one more field. */
export const second = (migration: ((old: typeof post.State.Type) => unknown) | null): AnyGame => ({
  ...post,
  version: 2,
  State: Schema.Struct({ ...fields, stamps: Schema.Int }),
  initial: () => ({ moves: [], armed: 0, fired: [], sleptMs: 0, stamps: 0 }),
  ...(migration && { migrations: { 1: migration } })
})
