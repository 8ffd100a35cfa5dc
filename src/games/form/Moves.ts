/** Turns the calls of a game's named moves into actions. */
import type { AnyRules } from "../../core/room/Rules.ts"

/** A move without an argument ignores one, so that it can be the handler of a click. */
export const movesOf = <Outcome>(
  game: Pick<AnyRules, "moves"> | undefined,
  send: (action: unknown) => Outcome
): Readonly<Record<string, (arg?: unknown) => Outcome>> =>
  Object.fromEntries(
    Object.entries(game?.moves ?? {}).map((
      [move, { hasArg }]
    ) => [move, (arg) => send(hasArg ? { move, arg } : { move })])
  )
