/** The ledger's game lists its moves and the deadlines that have fired. Each of them emits its name as an effect. */
import { Schema } from "effect"
import { type AnyGame, define, emit, refuse, setDeadline } from "../../../src/entries/games.ts"
import type { Mode } from "../modes.ts"
import { contextRulesFor } from "./contextGame.ts"

const Names = Schema.Array(Schema.String)
export const State = Schema.Struct({ moves: Names, deadlines: Names, armedBy: Schema.String, version: Schema.Int })
/** In the histories of deploys, the state also names the rules that applied each move. */
export type State = typeof State.Type & { readonly appliedBy?: ReadonlyArray<string> }

const Action = Schema.Struct({
  move: Schema.String,
  isIllegal: Schema.optional(Schema.Boolean),
  /** Sets the room's deadline. The game needs a `lifetime`. */
  deadlineMs: Schema.optional(Schema.Int),
  /** For rules that a story adds. */
  note: Schema.optional(Schema.String)
})
export type Action = typeof Action.Type

export type Rules = Partial<AnyGame>

/** The game for a mode, with some members replaced. A later `version` has a migration from each earlier one. */
export const rulesFor = (mode: Mode, changes: Rules = {}): AnyGame => {
  if (mode.hasContext) return contextRulesFor(mode, changes)
  const { engine, ordering } = mode
  const { lifetime, version = 1 } = changes
  const hasEffects = engine !== "tabs"
  const report = (state: unknown, name: string) => hasEffects ? emit(state, name) : state
  const onAction = (state: State, { deadlineMs, isIllegal, move }: Action) => {
    if (isIllegal) return refuse(`${move} is illegal.`)
    const next = { ...state, moves: [...state.moves, move] }
    return report(deadlineMs === undefined ? next : setDeadline({ ...next, armedBy: move }, deadlineMs), move)
  }
  const onDeadline = (state: State) => {
    const name = `deadline of ${state.armedBy}`
    return report({ ...state, deadlines: [...state.deadlines, name] }, name)
  }
  const migrate = (old: State): State => ({ ...old, version: old.version + 1 })
  const rules: AnyGame = {
    name: "ledger",
    version,
    tickRate: 5,
    ordering: ordering ?? "tick",
    seats: { min: 1, max: 16 },
    State,
    Input: Schema.Null,
    Action,
    initial: (): State => ({ moves: [], deadlines: [], armedBy: "", version }),
    join: (state) => state,
    leave: (state) => state,
    step: (state) => state,
    onAction,
    onSpectatorAction: onAction,
    view: (state) => state,
    outcome: () => ({ standings: [], winner: null, over: false }),
    ...version > 1 &&
      { migrations: Object.fromEntries(Array.from({ length: version - 1 }, (_, at) => [at + 1, migrate])) },
    ...hasEffects && { Effect: Schema.String },
    ...lifetime && { onDeadline }
  }
  return define({ ...rules, ...changes } as never)
}
