/** Names rules as the game's definition does, such as `moves.bid` or `timers.turn`. */
import { turnTimer } from "../../../protocol/ForClients.inlined.ts"
import type { RuleCall, Rules } from "../Rules.ts"
import { isEnvelope } from "./OwnState.ts"

export const moveOf = (action: unknown): string => String((action as { readonly move?: unknown } | null)?.move)

/** The rule with which a call begins. */
export const ruleOf = ({ moves }: Pick<Rules, "moves">, state: unknown, call: RuleCall): string => {
  if (call[0] === "move") return moves[moveOf(call[1])]?.rule ?? "moves"
  const timer = call[0] === "timers" && isEnvelope(state) ? state.timers[0] : undefined
  return timer === undefined ? call[0] : timer.name === turnTimer ? "onTurnEnd" : `timers.${timer.name}`
}

export const isTimerRule = (rule: string): boolean => /^(timers|lobby\.timers|onTurnEnd)(\.|$)/.test(rule)

/** Restates why a move cannot be sent. */
export const moveProblem = (action: unknown, problem: string): string =>
  problem.replace(
    /^The action does not match the game's Action schema/,
    () => `The move "${moveOf(action).slice(0, 64)}" does not match its schema`
  )

/** Whether a refusal is one that `moveProblem` has restated. */
export const isMoveProblem = (detail: string): boolean => /^The move ".*?" does not match its schema: /.test(detail)
