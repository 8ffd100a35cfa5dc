/** The Worker that `hostless build` uses for a user's game with `ordering: "tick"`. It leaves out the other engine. */
import type { AnyGame } from "../games/Game.ts"
import * as EngineBully from "../layers/engine/EngineBully.ts"
import { runWith } from "./runWith.ts"

export const runNode = (game: Promise<AnyGame>): void => runWith(() => EngineBully.layer, game)
