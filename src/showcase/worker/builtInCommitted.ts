/** The Worker for the built-in game with the committed ordering. */
import * as ReplicaLayers from "../../layers/tab/ReplicaLayers.ts"
import * as TabEngines from "../../layers/tab/TabEngines.ts"
import { runWith } from "../../worker/runWith.ts"
import { Raftian } from "../games/raftian/Raftian.ts"

export const runBuiltIn = (): void => runWith(ReplicaLayers.loaded(TabEngines.committed), Raftian)
