/** A Raft node's persistent state: term, vote, log and snapshot (Raft paper, figure 2). */
import { Context, type Effect, Schema } from "effect"
import type { Stored } from "../../core/raft/Entry.ts"
import type { Write } from "../../core/raft/Output.ts"
import { DetailedError } from "../node/DetailedError.ts"

/**
 * The storage cannot be used. `detail` names the location and says what to do.
 * - `corrupt`: the data is damaged, truncated or from another program, and was not loaded.
 * - `version`: the data was written by a newer release.
 * - `locked`: another process is using it.
 * - `io`: a disk operation failed.
 * - `missing`: The log to recover or to join was not found.
 */
export class RaftStorageError extends DetailedError<RaftStorageError>()("RaftStorageError", {
  reason: Schema.Literal("corrupt", "version", "locked", "io", "missing")
}) {}

/**
 * The part of a write that is persisted. `tip` describes the state at the end of the log and replaces the previous one.
 * Only the logs of 0.4.0 have one, and a storage may ignore it.
 */
export type StoredWrite = Pick<Write, "hardState" | "snapshot" | "keepTo" | "entries"> & Pick<Stored, "tip"> & {
  /** The data that the snapshot replaces must also leave the files' unused space. */
  readonly scrubs?: boolean
}

export interface RaftStorageService {
  /** The state saved by the previous run, or null if there is none. Read once, before the first write. */
  readonly load: Effect.Effect<Stored | null, RaftStorageError>
  /**
   * Persists the writes in order, as one batch, and syncs them before completing. A crash leaves a prefix of the
   * writes, each of them intact. Do not call it concurrently, or again after an error.
   */
  readonly write: (writes: ReadonlyArray<StoredWrite>) => Effect.Effect<void, RaftStorageError>
}

export class RaftStorage extends Context.Tag("hostless/RaftStorage")<RaftStorage, RaftStorageService>() {}
