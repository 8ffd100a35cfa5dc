/** The Worker that `hostless build` uses for a user's game with `ordering: "committed"`. It leaves out the other engine. */
import type { AnyGame } from "../games/Game.ts"
import * as TabEngines from "../layers/tab/TabEngines.ts"
import { runWhole } from "./runWhole.ts"

export const runNode = (game: Promise<AnyGame>): void => runWhole(TabEngines.committed, game)
