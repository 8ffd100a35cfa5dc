/** The engine knows the rules that `game` has compiled, but a developer knows the members of the definition. */
import type { Event, RoomSnapshot } from "../../../protocol/Event.ts"
import type { AnyRules } from "../Rules.ts"
import { isEnvelope } from "./OwnState.ts"

const members: Readonly<Record<string, string>> = {
  initial: "lobby.setup",
  onAction: "moves",
  onDeadline: "timers",
  onLobbyAction: "moves",
  onSpectatorAction: "moves",
  outcome: "scores"
}

export const writtenName = ({ context }: Pick<AnyRules, "context">, rule: string): string =>
  context === undefined ? rule : members[rule] ?? rule

const moveOf = (action: unknown): string => String((action as { readonly move?: unknown } | null)?.move)

/** For a log line: the moves of a failed event, or the timer that was due. Their arguments may be secret. */
export const culpritsOf = (
  { context }: Pick<AnyRules, "context">,
  rule: string,
  event: Event | null | undefined,
  state: RoomSnapshot | null
): object => {
  if (context === undefined) return {}
  if (event?._tag === "actions") return { move: [...new Set(event.actions.map(moveOf))].join(",").slice(0, 200) }
  return rule === "onDeadline" && isEnvelope(state?.game) ? { timer: state.game.timers[0]?.name } : {}
}

/** Restates why an action cannot be sent. A game from `game()` has moves, and no `Action`. */
export const moveProblem = (context: AnyRules["context"], action: unknown, problem: string): string =>
  context === undefined ? problem : problem.replace(
    /^The action does not match the game's Action schema/,
    () => `The move "${moveOf(action).slice(0, 64)}" does not match its schema`
  )
