/** The engine of a committed game as a tab runs it. `EngineCommitted` adds the rest. */
import { Effect, Layer } from "effect"
import { labelled } from "../../../services/node/NodeLabels.ts"
import * as GameClientLocal from "../../clients/GameClientLocal.ts"
import * as ElectionRaft from "../../consensus/election/ElectionRaft.ts"
import * as RaftGroupLinks from "../../consensus/group/RaftGroupLinks.ts"
import * as RaftLogOptions from "../../consensus/raft/RaftLogOptions.ts"
import * as Deploys from "../committed/Deploys.ts"
import * as GameServerCommitting from "../committed/GameServerCommitting.ts"
import * as MatchStorage from "../committed/MatchStorage.ts"
import * as ReplicaCommitted from "../committed/ReplicaCommitted.ts"
import * as Rooms from "../committed/Rooms.ts"
import * as EngineParts from "./EngineParts.ts"
import * as NodeStatusLive from "./NodeStatusLive.ts"
import * as StoredPlay from "./StoredPlay.ts"

/** Options for the Raft group. The engine supplies the state machine. */
export type Options = Partial<Omit<RaftGroupLinks.Options, "machine">>

/**
 * The Raft settings of players' nodes. The links detect a dead leader process at once, so a long timeout for a silent
 * leader costs little. Such a leader may only be slowed by a browser on the same machine.
 */
export const forPlayers: Options = { raft: { tickMs: 30, snapshotEvery: 1_024 }, followsPaths: true }

const group = (options: Options) =>
  Layer.unwrapEffect(Effect.map(Rooms.Rooms, ({ machine }) => RaftGroupLinks.layer({ ...options, machine }))).pipe(
    Layer.provide(MatchStorage.layer(options.raft?.sessions ?? RaftLogOptions.defaults.sessions))
  )

export const layer = (options: Options) => labelled(Layer.provideMerge(EngineParts.aroundPlaced, abrupt(options)))

export const abrupt = (options: Options) =>
  NodeStatusLive.layer.pipe(
    Layer.provide(StoredPlay.committed),
    Layer.provideMerge(GameClientLocal.layer),
    Layer.provideMerge(GameServerCommitting.layer),
    Layer.provideMerge(ReplicaCommitted.layer),
    Layer.provide(Deploys.layer),
    Layer.provideMerge(ElectionRaft.layer),
    Layer.provideMerge(group(options)),
    Layer.provideMerge(Rooms.layer),
    Layer.provideMerge(EngineParts.health)
  )
