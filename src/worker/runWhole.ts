/** Runs a node whose Worker includes the engine and the rules. */
import { Effect } from "effect"
import type { AnyGame } from "../games/Game.ts"
import { identityOf } from "../games/GameIdentity.ts"
import { prepare } from "../games/Prepare.ts"
import * as ReplicaLayers from "../layers/tab/ReplicaLayers.ts"
import type { TabEngine } from "../layers/tab/TabEngines.ts"
import { runWith } from "./runWith.ts"

export const runWhole = (engine: TabEngine, loading: AnyGame | Promise<AnyGame>): void => {
  const prepared = Promise.resolve(loading).then((game) => prepare(game).then(() => game))
  runWith(Effect.promise(async () => ReplicaLayers.layer(engine, await prepared)), prepared.then(identityOf))
}
