/** The Worker for the built-in games that tick. They need only one engine and a part of Effect's Schema. */
import { tickGames } from "../games/index.ts"
import * as EngineBully from "../layers/engine/EngineBully.ts"
import { runWith } from "./runWith.ts"

export const runBuiltIn = (name: string): void => runWith(() => EngineBully.layer, tickGames[name]!)
