/** The Worker for the built-in game with the committed ordering. */
import * as TabEngines from "../../layers/tab/TabEngines.ts"
import { runWhole } from "../../worker/runWhole.ts"
import { Raftian } from "../games/raftian/Raftian.ts"

export const runBuiltIn = (): void => runWhole(TabEngines.committed, Raftian)
