/** The Worker that `hostless build` uses for a user's game with `ordering: "tick"`. It leaves out the other engine. */
import type { GameIdentity } from "../games/GameIdentity.ts"
import { type ImportEngine, type ImportGame, loaderOf } from "./LazyEngine.ts"
import { runWith } from "./runWith.ts"

export const runNode = (game: GameIdentity, importGame: ImportGame, importEngine: ImportEngine): void =>
  runWith(loaderOf(importEngine, importGame), game)
