/** The engine knows the rules that `game` has compiled, but a developer knows the members of the definition. */
import type { AnyRules } from "../Rules.ts"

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
