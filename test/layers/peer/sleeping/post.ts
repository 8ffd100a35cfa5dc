/** A game by post: each move may set a timer, which emits that move's number. */
import { type AnyGame, game, move, Schema } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

export const dayMs = 24 * 60 * 60 * 1_000

const Numbers = Schema.Array(Schema.Int)
const State = Schema.Struct({ moves: Numbers, armed: Schema.Int, fired: Numbers, sleptMs: Schema.Number })
export type Post = typeof State.Type

const first: Post = { moves: [], armed: 0, fired: [], sleptMs: 0 }

const postWith = (changes: Definition) =>
  game({
    name: "post",
    tickRate: 10,
    players: { max: 2 },
    lifetime: { roomMs: 30 * dayMs },
    State,
    Effect: Schema.Int,
    setup: () => first,
    step: () => {},
    moves: {
      play: move(Schema.Struct({ move: Schema.Int, withinMs: Schema.optional(Schema.Int) }), (state, played, ctx) => {
        state.moves.push(played.move)
        if (played.withinMs === undefined) return
        state.armed = played.move
        ctx.after(played.withinMs, "turn")
      })
    },
    timers: {
      turn: (state, ctx) => {
        state.fired.push(state.armed)
        ctx.emit(state.armed)
      }
    },
    onWake: (state, sleptMs) => void (state.sleptMs += sleptMs),
    ...changes as {}
  })

export const post = postWith({})

export const lasting = (lifetime: NonNullable<AnyGame["lifetime"]>): AnyGame => postWith({ lifetime })

/** Version 2, whose state has one more field. */
export const second = (migration: ((old: Post) => unknown) | null): AnyGame =>
  postWith({
    version: 2,
    State: Schema.Struct({ ...State.fields, stamps: Schema.Int }),
    setup: () => ({ ...first, stamps: 0 }),
    ...(migration && { migrations: { 1: migration } })
  })
