/** Where the runners of a cluster agree, and keep their rooms' journal. No tick waits for it. */
import { Context, type Effect, Schema } from "effect"
import type { RoomId } from "../protocol/Ids.ts"
import type { Command, JournalRow, Registry } from "../protocol/Registry.ts"
import { Told } from "./Told.ts"

/** `away`: it does not answer now; what was asked may take effect yet. `refused`: it will not, until somebody mends what `detail` says. */
export class ClusterStorageError
  extends Told<ClusterStorageError>()("ClusterStorageError", { reason: Schema.Literal("away", "refused") })
{}

/** All of it is linearizable. */
export interface ClusterStorageService {
  /** For how many milliseconds runners that all hear each other play on without it; the same for all. 0 where they are the storage. */
  readonly outageMs: number
  readonly registry: Effect.Effect<Registry, ClusterStorageError>
  /** Applies the command (`core/standby/Registry`), and gives a registry from after that. */
  readonly commit: (command: Command) => Effect.Effect<Registry, ClusterStorageError>
  /** Keeps the rows whose epoch is their shard's; false where any was fenced. A snapshot takes the place of its room's older rows. */
  readonly append: (group: string, rows: ReadonlyArray<JournalRow>) => Effect.Effect<boolean, ClusterStorageError>
  /** By epoch, then by seq. */
  readonly journal: (group: string, room: RoomId) => Effect.Effect<ReadonlyArray<JournalRow>, ClusterStorageError>
}

export class ClusterStorage extends Context.Tag("hostless/ClusterStorage")<ClusterStorage, ClusterStorageService>() {}
