/** One small game, to which any of the features can be added. */
import { Schema } from "effect"
import { type AnyGame, type Context, type Draft, game, move, type PlayerContext } from "../../src/entries/games.ts"
import type { Definition } from "../setup/definition.ts"

export type Feature =
  | "matches"
  | "private views"
  | "effects"
  | "prediction"
  | "events"
  | "sleeping"
  | "committed"

const Player = Schema.Struct({ account: Schema.String, x: Schema.Int, speed: Schema.Int, coins: Schema.Int })
const View = Schema.Struct({
  players: Schema.Record({ key: Schema.String, value: Player }),
  notes: Schema.Array(Schema.Int),
  deadlines: Schema.Int,
  migrations: Schema.Int,
  winner: Schema.NullOr(Schema.Int)
})
export type View = typeof View.Type
const State = Schema.Struct({ ...View.fields, deck: Schema.Array(Schema.Int) })
export type State = Draft<typeof State.Type>

const cards = Array.from({ length: 52 }, (_, card) => card)

export const seat = (state: State, ctx: PlayerContext): void => {
  state.players[ctx.seat] = { account: ctx.account(ctx.seat)?.id ?? "", x: 0, speed: 0, coins: 0 }
}

/** The definition, for a story that adds to its moves or calls one of its rules. */
export const definitionWith = (features: ReadonlyArray<Feature>): Definition => {
  const has = (feature: Feature) => features.includes(feature)
  const announce = (ctx: Context, event: string, to?: number): void => {
    if (has("events")) ctx.announce(event, to === undefined ? undefined : { to })
  }
  const addNote = (state: State, { note, to }: { note: number; to?: number | undefined }, ctx: Context): void => {
    if (note < 0) return ctx.refuse("Too low.")
    state.notes.push(note)
    announce(ctx, `note ${note}`, to)
  }
  return {
    name: "crossing",
    tickRate: 10,
    ordering: has("committed") ? "committed" : "tick",
    players: has("matches") ? { min: 2, max: 2 } : { max: 4 },
    State,
    Input: Schema.Int,
    setup: (ctx): State => ({
      players: {},
      notes: [],
      deadlines: 0,
      migrations: 0,
      winner: null,
      deck: has("private views") ? ctx.random.shuffle(cards) : []
    }),
    join: seat,
    step: (state: State, inputs) => {
      for (const { input, seat } of inputs) state.players[seat]!.speed = input
      for (const player of Object.values(state.players)) player.x += player.speed
    },
    moves: {
      note: move(Schema.Int, (state: State, note, ctx: Context) => addNote(state, { note }, ctx)),
      whisper: move(Schema.Struct({ note: Schema.Int, to: Schema.optional(Schema.Int) }), addNote),
      buy: move(Schema.Int, (_: State, coins, ctx: PlayerContext) => ctx.emit({ seat: ctx.seat, coins })),
      arm: move(Schema.Int, (_: State, afterMs, ctx: Context) => ctx.after(afterMs, "deadline")),
      win: (state: State, ctx) => {
        state.winner = ctx.seat
        announce(ctx, "won")
        ctx.end({ winner: ctx.seat })
      }
    },
    View,
    view: ({ deck: _, ...view }: State): View => view,
    ...has("private views") &&
      {
        PrivateView: Schema.Array(Schema.Int),
        privateView: ({ deck }: State, seat: number) => deck.slice(5 * seat, 5 * seat + 5)
      },
    ...has("effects") && {
      Effect: Schema.Struct({ seat: Schema.Int, coins: Schema.Int }),
      Answer: Schema.Int,
      onAnswer: (state: State, { seat }, answer, ctx) => {
        if (!answer.ok) return
        state.players[seat]!.coins += answer.value
        announce(ctx, "paid")
      }
    },
    ...has("prediction") && { prediction: true },
    ...has("events") && { Event: Schema.String },
    ...has("sleeping") && {
      lifetime: { roomMs: 30 * 24 * 3_600_000 },
      timers: {
        deadline: (state: State, ctx: Context) => {
          state.deadlines++
          announce(ctx, "deadline")
        }
      }
    }
  }
}

/** The game with these features, and some members replaced. Version 2 has a migration. */
export const gameWith = (features: ReadonlyArray<Feature>, changes: Definition = {}): AnyGame => {
  const migrations = { 1: (old: State): State => ({ ...old, migrations: old.migrations + 1 }) }
  return game({ ...definitionWith(features), ...changes.version === 2 && { migrations }, ...changes } as never)
}
