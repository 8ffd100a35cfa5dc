/** The engine for `ordering: "tick"`. `hostless build` makes it a file of its own, which a light client loads late. */
import * as EngineBully from "../layers/engine/EngineBully.ts"
import * as ReplicaLayers from "../layers/tab/ReplicaLayers.ts"
import type { ReplicaLayer } from "../layers/tab/TabNode.ts"

export const layer: ReplicaLayer = ReplicaLayers.layer(() => EngineBully.layer)
