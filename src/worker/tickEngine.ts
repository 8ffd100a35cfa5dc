/** The engine for `ordering: "tick"`. `hostless build` makes it a file of its own, which a light client loads late. */
import type { AnyGame } from "../games/Game.ts"
import { prepare } from "../games/Prepare.ts"
import * as EngineBully from "../layers/peer/engine/EngineBully.ts"
import * as ReplicaLayers from "../layers/tab/ReplicaLayers.ts"
import type { ReplicaLayer } from "../layers/tab/TabNode.ts"

export const layerFor = async (game: AnyGame): Promise<ReplicaLayer> => {
  await prepare(game)
  return ReplicaLayers.layer(() => EngineBully.layer, game)
}
