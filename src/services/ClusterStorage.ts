/** The shared storage that holds a cluster's runner registry and room journals. Ticks never wait for it. */
import { Context, type Effect, Schema } from "effect"
import type { RoomId } from "../protocol/Ids.ts"
import type { Command, JournalRow, Registry } from "../protocol/Registry.ts"
import { Told } from "./Told.ts"

/**
 * A storage operation failed.
 * - `away`: the storage is not responding, or cannot do this at present. The operation may still take effect.
 * - `refused`: the storage will keep refusing until the problem in `detail` is fixed.
 */
export class ClusterStorageError
  extends Told<ClusterStorageError>()("ClusterStorageError", { reason: Schema.Literal("away", "refused") })
{}

/** All operations are linearizable. */
export interface ClusterStorageService {
  /**
   * How long, in milliseconds, runners that can all reach each other keep running during a storage outage. It is the
   * same for all runners, and 0 if the runners themselves are the storage.
   */
  readonly outageMs: number
  readonly registry: Effect.Effect<Registry, ClusterStorageError>
  /** Applies a command (see `core/standby/Registry`) and returns a registry that includes its effect. */
  readonly commit: (command: Command) => Effect.Effect<Registry, ClusterStorageError>
  /**
   * Stores the rows whose epoch matches their shard's. Returns false if any row was fenced off. A snapshot replaces its
   * room's older rows.
   */
  readonly append: (group: string, rows: ReadonlyArray<JournalRow>) => Effect.Effect<boolean, ClusterStorageError>
  /** A room's rows, ordered by epoch and then by sequence number. */
  readonly journal: (group: string, room: RoomId) => Effect.Effect<ReadonlyArray<JournalRow>, ClusterStorageError>
  /**
   * Fails if a `commit` or an `append` would fail now, and changes nothing. Runners call it about once a second. Without
   * it, an idle runner appends an empty list of rows instead.
   */
  readonly probe?: Effect.Effect<void, ClusterStorageError> | undefined
}

export class ClusterStorage extends Context.Tag("hostless/ClusterStorage")<ClusterStorage, ClusterStorageService>() {}
