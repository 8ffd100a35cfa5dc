/** The Worker that `hostless build` uses for a user's game with `ordering: "committed"`. It leaves out the other engine. */
import type { AnyGame } from "../games/Game.ts"
import * as ReplicaLayers from "../layers/tab/ReplicaLayers.ts"
import * as TabEngines from "../layers/tab/TabEngines.ts"
import { runWith } from "./runWith.ts"

export const runNode = (game: Promise<AnyGame>): void => runWith(ReplicaLayers.loaded(TabEngines.committed), game)
