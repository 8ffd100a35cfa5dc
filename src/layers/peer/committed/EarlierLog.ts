/** What the engine knows about the part of a committed log that precedes format 5. `upgrade/CommittedLog` implements it. */
import type { Observer, RecordedRooms } from "../../../core/replication/committed/RecordedRooms.ts"
import type { Outcome, Records } from "../../../protocol/Committed.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"

/** What a node's storage knows about the start of its log. */
export interface Origin {
  /** The rules under which the log began. */
  readonly rules: RulesId
  /** `state` results from `steps`: the stored snapshot, if there is one, and the commands after it. */
  readonly tip?: { readonly steps: ReadonlyArray<Uint8Array>; readonly state: Uint8Array } | undefined
}

export interface EarlierObserver extends Observer {
  readonly restored: () => void
  /** An entry cannot be decoded. */
  readonly skipped: () => void
}

/** A Raft log cannot be rewritten on one node, so its rooms are converted by a command in the log itself. */
export interface EarlierLog {
  /** The rooms as far as this node has applied the commands. */
  readonly applied: Pick<RecordedRooms, "ends" | "reign" | "rooms"> & {
    readonly unreadable: ReadonlyArray<{ readonly room: RoomId }>
  }
  /** The commands that follow the state in `applied`. */
  readonly unapplied: ReadonlyArray<Uint8Array>
  readonly inForce: RulesId | null
  /** Why `applied` lacks the latest commands, as a message for the operator. Null if it has them. */
  readonly problem: string | null
  readonly apply: (command: Uint8Array) => ReadonlyArray<Outcome>
  /** Applies the commands that this node can apply. */
  readonly catchUp: () => void
  readonly snapshot: () => Uint8Array
  readonly restore: (snapshot: Uint8Array, unapplied: ReadonlyArray<Uint8Array>) => void
  /** The rooms in the present format. Call it only if there is no `problem`. */
  readonly converted: () => Records
}
