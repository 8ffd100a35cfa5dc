/** The Worker for the built-in game with the committed ordering. */
import * as ReplicaLayers from "../../layers/tab/ReplicaLayers.ts"
import * as TabEngines from "../../layers/tab/TabEngines.ts"
import { Raftian } from "../../showcase/games/raftian/Raftian.ts"
import { runWith } from "./runWith.ts"

export const runBuiltIn = (): void => runWith(ReplicaLayers.loaded(TabEngines.committed), Raftian)
