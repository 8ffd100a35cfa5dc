/** The Worker for the built-in games that tick. They need only one engine and a part of Effect's Schema. */
import { tickGames } from "../games/index.ts"
import * as TabEngines from "../layers/tab/TabEngines.ts"
import { runWith } from "./runNode.ts"

export const runBuiltIn = (name: string): void => runWith(TabEngines.tick, tickGames[name]!)
