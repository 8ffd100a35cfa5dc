/**
 * The ledger's game lists its moves and the deadlines that have fired. Each of them emits its name as an effect. A move also rolls
 * a secret die and sets timers, so that the nodes disagree if one of them loses a part of the context.
 */
import { Schema } from "effect"
import { z } from "zod"
import { type AnyGame, type Context, type Draft, game, moveForEveryone, timer } from "../../../src/entries/games.ts"
import type { Form } from "../../../src/games/form/Form.ts"
import type { Definition } from "../../setup/definition.ts"
import type { Mode } from "../modes.ts"

const Names = Schema.Array(Schema.String)
export const View = Schema.Struct({
  moves: Names,
  deadlines: Names,
  armedBy: Schema.String,
  version: Schema.Int,
  total: Schema.Int
})
/** In the histories of deploys, the view also names the rules that applied each move. */
export type View = typeof View.Type & { readonly appliedBy?: ReadonlyArray<string> }

export const State = Schema.Struct({ ...View.fields, dice: Schema.Record({ key: Schema.String, value: Schema.Int }) })
export type State = Draft<typeof State.Type>

/** With a Zod schema, the host parses each move and logs the output. */
const Move = z.object({
  move: z.string(),
  isIllegal: z.boolean().optional(),
  /** Sets the timer `deadline`. */
  deadlineMs: z.int().optional(),
  /** For rules that a story adds. */
  note: z.string().optional()
})
export type Move = z.infer<typeof Move>

export type PlayRule<S = State> = (state: S, move: Move, ctx: Context & { readonly seat: number | null }) => void

export const firstState = (version = 1): State => (
  { moves: [], deadlines: [], armedBy: "", version, total: 0, dice: {} }
)

const report = ({ engine }: Mode, ctx: Context, name: string): void => {
  if (engine !== "tabs") ctx.emit(name)
}

export const playIn = (mode: Mode): PlayRule => (state, { deadlineMs, isIllegal, move }, ctx) => {
  const die = ctx.random.die()
  const sender = ctx.seat ?? 0
  state.moves.push(move)
  state.dice[sender] = die
  report(mode, ctx, move)
  if (isIllegal) return ctx.refuse(`${move} is illegal.`)
  if (mode.ordering === "committed") return
  ctx.after(300, "count", { key: move, arg: die })
  ctx.after(900, "forget", { key: sender })
  if (deadlineMs === undefined) return
  state.armedBy = move
  ctx.after(deadlineMs, "deadline")
}

export const deadlineIn = (mode: Mode) => (state: State, ctx: Context): void => {
  const name = `deadline of ${state.armedBy}`
  state.deadlines.push(name)
  report(mode, ctx, name)
}

/** The game's `moves`, with this rule for `play`. */
export const movesWith = <S = State>(play: PlayRule<S>): NonNullable<Form["moves"]> => (
  { play: moveForEveryone(Move, play) }
)

/** The game's `timers`, with this rule for `deadline`. */
export const timersWith = (deadline: (state: State, ctx: Context) => void): NonNullable<Form["timers"]> => ({
  count: timer(Schema.Int, (state: State, die) => state.total += die),
  forget: (state: State, ctx) => delete state.dice[ctx.key!],
  deadline
})

export const viewOf = ({ dice: _, ...shown }: State): View => shown

/** Shows only the moves. */
export const movesOnly: Definition = { View: Names, view: ({ moves }: State) => moves }

/** The game for a mode, with some members replaced. A later `version` has a migration from each earlier one. */
export const rulesFor = (mode: Mode, changes: Definition = {}): AnyGame => {
  const { version = 1 } = changes
  const migrate = (old: State): State => ({ ...old, version: old.version + 1 })
  const definition: Definition = {
    name: "ledger",
    tickRate: 5,
    ordering: mode.ordering ?? "tick",
    players: { max: 16 },
    State,
    setup: () => firstState(version),
    step: () => {},
    moves: movesWith(playIn(mode)),
    // `play` is for everyone only so that spectators can use it too. Stories make it as fast as any ordinary move.
    rateLimit: false,
    View,
    view: viewOf,
    privateView: ({ dice }: State, seat) => dice[seat] ?? null,
    ...mode.ordering !== "committed" && { timers: timersWith(deadlineIn(mode)) },
    ...mode.engine !== "tabs" && { Effect: Schema.String },
    ...version > 1 &&
      { migrations: Object.fromEntries(Array.from({ length: version - 1 }, (_, at) => [at + 1, migrate])) }
  }
  return game({ ...definition, ...changes } as never)
}
