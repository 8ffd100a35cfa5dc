/**
 * A log replicated with Raft (Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm", and Ongaro's
 * dissertation). All members apply the same commands in the same order, as long as a majority of the voters is
 * available.
 */
import { Context, type Effect, Schema, type Stream } from "effect"
import { PeerId } from "../../protocol/Ids.ts"
import { DetailedError } from "../node/DetailedError.ts"

/**
 * A Raft operation failed. With these reasons it had no effect and never will:
 * - `too-large`: the command exceeds the size limit.
 * - `busy`: too many operations are pending. Retry later.
 * - `unavailable`: no leader accepted it in time.
 * - `not-leader`: only the leader can do this. `leader` names it, if known.
 * - `refused`: the current membership does not allow it. `detail` says why.
 *
 * The other reasons are:
 * - `unknown-outcome`: the operation may have taken effect, or may still do so.
 * - `compacted`: the requested entries have been replaced by a snapshot.
 * - `stopped`: this node's storage failed or the log is closing. The outcome of pending operations is unknown.
 */
export class RaftLogError extends DetailedError<RaftLogError>()("RaftLogError", {
  reason: Schema.Literal(
    "too-large",
    "busy",
    "unavailable",
    "not-leader",
    "refused",
    "unknown-outcome",
    "compacted",
    "stopped"
  ),
  leader: Schema.optionalWith(Schema.NullOr(PeerId), { exact: true })
}) {}

/** A change applied to the state machine. Indices increase but have gaps, because not every log entry is a command. */
export type Committed =
  | { readonly _tag: "command"; readonly index: number; readonly command: Uint8Array; readonly result: Uint8Array }
  /** A snapshot replaced all commands up to `index` that had not been emitted yet. */
  | { readonly _tag: "snapshot"; readonly index: number }

export interface Leadership {
  readonly term: number
  /** Null if no leader is known. */
  readonly leader: PeerId | null
}

export interface Members {
  /** The members whose majority decides. During a membership change this includes the old voters. */
  readonly voters: ReadonlyArray<PeerId>
  /** Members that receive the log but do not vote. */
  readonly learners: ReadonlyArray<PeerId>
}

export interface RaftLogService {
  /**
   * Executes a command exactly once, from any member and across leader changes, and returns its result once this node
   * has applied it (dissertation, 6.3). Concurrent commands take effect in any order. A command has at most 32 KiB, and
   * the layer limits how many can be pending. An interrupted proposal may still take effect.
   */
  readonly propose: (command: Uint8Array) => Effect.Effect<Uint8Array, RaftLogError>
  /**
   * Emits every committed command from index `from` on, in order and exactly once, and then follows the log. Fails with
   * `compacted` if the next entry is no longer kept. The layer sets how far a reader may fall behind.
   */
  readonly committed: (from: number) => Stream.Stream<Committed, RaftLogError>
  /**
   * A linearizable read, on any member (ReadIndex: dissertation, 6.4). Calls `look` once the state machine has applied
   * everything that was committed when `read` was called. `look` must be fast and must not change anything.
   */
  readonly read: <A>(look: () => A) => Effect.Effect<A, RaftLogError>
  /** The membership according to this node's log, whether committed or not. */
  readonly members: Effect.Effect<Members>
  /**
   * On the leader, adds a voter. The node joins as a learner and is promoted once it has caught up (dissertation,
   * 4.2.1). Idempotent: if the call is cut short the node remains a learner, and calling again finishes the job.
   */
  readonly addMember: (peer: PeerId) => Effect.Effect<void, RaftLogError>
  /** On the leader, removes a voter or learner. A leader that removes itself steps down. */
  readonly removeMember: (peer: PeerId) => Effect.Effect<void, RaftLogError>
  /** On the leader, transfers leadership to a voter. Completes when this node learns that the voter leads. */
  readonly transfer: (to: PeerId) => Effect.Effect<void, RaftLogError>
  /** The current leader, which may be this node. Null if none is known or the log has stopped. */
  readonly leader: Effect.Effect<PeerId | null>
  /**
   * Emits the current leadership, then each change in order. A slow subscriber misses the oldest changes. Fails with
   * `stopped` when the log stops.
   */
  readonly changes: Stream.Stream<Leadership, RaftLogError>
  /** The index of the last entry that this node has applied. */
  readonly applied: Effect.Effect<number>
  /** On the leader, how many entries each other member has not yet acknowledged. Empty on other nodes. */
  readonly lag: Effect.Effect<ReadonlyMap<PeerId, number>>
}

export class RaftLog extends Context.Tag("hostless/RaftLog")<RaftLog, RaftLogService>() {}
