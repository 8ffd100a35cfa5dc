import { withTools } from "../../src/games/ClientTools.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import { wholeGameTools } from "../../src/games/WholeGameTools.ts"
import { readerOf } from "../../src/upgrade/DefinedRules.ts"

/** Rules from `define`, with which a story's nodes and clients write what an earlier release has stored. */
export const formerGame = (defined: Parameters<typeof readerOf>[0]): AnyGame =>
  withTools(readerOf(defined), wholeGameTools)
