/** Changes the voters of a cluster with Raft storage. */
import { Context, type Effect } from "effect"
import type { VoterChange } from "../../protocol/Voters.ts"
import type { ClusterStorageError } from "./ClusterStorage.ts"

export interface VoterChangesService {
  /** Completes once the leader has committed to the change. `sharding.voters` in the status shows its progress. */
  readonly change: (change: VoterChange) => Effect.Effect<void, ClusterStorageError>
}

export class VoterChanges extends Context.Tag("hostless/VoterChanges")<VoterChanges, VoterChangesService>() {}
