/** The actions that a Raft node asks its driver to perform. */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Entry, HardState, Snapshot } from "./Entry.ts"
import type { Message } from "./Message.ts"

export interface Envelope {
  readonly to: PeerId
  readonly message: Message
}

/**
 * An atomic write. Persist writes in numerical order and sync them (several can share a sync). Only then send their
 * `messages` and call `Raft.persisted`.
 *
 * On disk, `snapshot` replaces the previous snapshot and all entries up to its index, entries after `keepTo` are
 * dropped, and `entries` are appended. A crash may keep any prefix of the unsynced writes, but never a write without
 * its predecessors.
 */
export interface Write {
  /** Consecutive, starting at 1 on each start of the node. */
  readonly number: number
  /** Null if there is nothing to write and the messages are only waiting for earlier writes. */
  readonly hardState: HardState | null
  readonly snapshot: Snapshot | null
  readonly keepTo: number
  readonly entries: ReadonlyArray<Entry>
  readonly messages: ReadonlyArray<Envelope>
}

export type Read =
  /** The read can be answered once the state machine has applied everything up to `index`. */
  | { readonly _tag: "ready"; readonly id: number; readonly index: number }
  /** This node is no longer the leader, so the read must be retried. */
  | { readonly _tag: "lost"; readonly id: number }

export interface Output {
  readonly write: Write | null
  /** Messages to send immediately, in parallel with the write. They may be lost, duplicated or delayed. */
  readonly messages: ReadonlyArray<Envelope>
  /** A snapshot to load into the state machine before applying `committed`. It is already on disk. */
  readonly restore: Snapshot | null
  /** Entries to apply in order, all already on this node's disk. Each is output once, but again after a restart. */
  readonly committed: ReadonlyArray<Entry>
  /** Settled reads. On a follower, a read may be reported twice. */
  readonly reads: ReadonlyArray<Read>
  /** Whether more entries are ready than fit in one output. If so, call `take` again. */
  readonly more: boolean
}
