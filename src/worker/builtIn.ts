/** The Worker for the built-in games. It is bundled separately, because they need only a part of Effect's Schema. */
import { games } from "../games/index.ts"
import { runNode } from "./runNode.ts"

export const runBuiltIn = (name: string): void => runNode(games[name]!)
