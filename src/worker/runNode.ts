/** Runs any game in a tab's Worker. Only this module imports both engines. */
import type { AnyGame } from "../games/Game.ts"
import * as TabEngines from "../layers/tab/TabEngines.ts"
import { runWith } from "./runWith.ts"

/** Call it once, at the top level of a Worker's module and before any `await`, so that it gets the first message. */
export const runNode = (game: AnyGame | Promise<AnyGame>): void => runWith(TabEngines.either, game)
