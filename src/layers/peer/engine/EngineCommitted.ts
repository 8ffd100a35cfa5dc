/**
 * The engine for games with `ordering: "committed"`, whose rooms are the state machine of a Raft log. It provides the
 * same services as `Engine` does for games that tick.
 */
import { Layer } from "effect"
import { labelled } from "../../../services/node/NodeLabels.ts"
import * as StorageWait from "../../hosting/faults/StorageWait.ts"
import * as RoomPortCommitted from "../port/RoomPortCommitted.ts"
import * as EngineBackend from "./EngineBackend.ts"
import { aroundPlaced } from "./EngineParts.ts"
import * as EngineRaftLog from "./EngineRaftLog.ts"

export { forPlayers, type Options } from "./EngineRaftLog.ts"

/** The engine. It requires a `RaftGroupStorage` in addition to what `Engine.layer` requires. */
export const layer = (options: EngineRaftLog.Options = {}) =>
  labelled(Layer.provideMerge(aroundPlaced, abrupt(options)))

/** The same engine without the handover on release, so that it stops like a crashed process. */
export const abrupt = (options: EngineRaftLog.Options = {}) =>
  EngineBackend.committed.pipe(
    Layer.provide(StorageWait.layer),
    Layer.provideMerge(RoomPortCommitted.layer),
    Layer.provideMerge(EngineRaftLog.abrupt(options))
  )
