/** The Worker for the built-in game with the committed ordering. */
import { Raftian } from "../games/Raftian.ts"
import * as ReplicaLayers from "../layers/tab/ReplicaLayers.ts"
import * as TabEngines from "../layers/tab/TabEngines.ts"
import { runWith } from "./runWith.ts"

export const runBuiltIn = (): void => runWith(ReplicaLayers.loaded(TabEngines.committed), Raftian)
