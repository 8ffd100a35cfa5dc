/**
 * Runs any game in a Worker that the user bundles. Only this module imports both engines. It does so statically, because
 * some formats, such as Vite's default for Workers, cannot split code.
 */
import type { AnyGame } from "../games/Game.ts"
import { gameProblem } from "../games/Given.ts"
import * as TabEngines from "../layers/tab/TabEngines.ts"
import { runWhole } from "./runWhole.ts"

const checked = async (loading: AnyGame | Promise<AnyGame>): Promise<AnyGame> => {
  const game = await loading
  const problem = gameProblem("runNode()", game)
  if (problem !== null) throw new TypeError(problem)
  return game
}

/** Call it once, at the top level of a Worker's module and before any `await`, so that it gets the first message. */
export const runNode = (game: AnyGame | Promise<AnyGame>): void => runWhole(TabEngines.either, checked(game))
