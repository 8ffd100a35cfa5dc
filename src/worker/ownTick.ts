/** The Worker that `hostless build` uses for a user's game with `ordering: "tick"`. It leaves out the other engine. */
import type { AnyGame } from "../games/Game.ts"
import { type ImportEngine, loaderOf } from "./LazyEngine.ts"
import { runWith } from "./runWith.ts"

export const runNode = (game: Promise<AnyGame>, importEngine: ImportEngine): void =>
  runWith(loaderOf(importEngine), game)
