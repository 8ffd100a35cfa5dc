/** The persistent state: log entries, the snapshot that replaces older ones, and the term and vote. */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Configuration } from "./Configuration.ts"

/** Indices start at 1 and have no gaps. Terms start at 1, and 0 means before the first. */
interface Place {
  readonly index: number
  readonly term: number
}

export type Entry =
  /** A command for the state machine. Its bytes must not be modified. */
  | Place & { readonly _tag: "command"; readonly data: Uint8Array }
  /** A leader's first entry. Committing it commits everything before it (Raft paper, 5.4.2 and section 8). */
  | Place & { readonly _tag: "empty" }
  | Place & { readonly _tag: "configuration"; readonly configuration: Configuration }

/** The state after all entries up to `index`, which it replaces (Raft paper, section 7). */
export interface Snapshot extends Place {
  /** The configuration in force at `index`. */
  readonly configuration: Configuration
  /** The state machine's state, including its session table. */
  readonly data: Uint8Array
}

/** What a node must remember across a restart, besides the log (Raft paper, figure 2). */
export interface HardState {
  readonly term: number
  /** The node that it voted for in this term. */
  readonly vote: PeerId | null
  /** A lower bound on the commit index. It only affects how soon entries are applied after a restart. */
  readonly commit: number
}

/** The state that a node loads from disk. */
export interface Stored {
  readonly hardState: HardState
  readonly snapshot: Snapshot
  /** Consecutive entries. Those up to the snapshot's index are ignored. */
  readonly entries: ReadonlyArray<Entry>
  /** The last `tip` that was written, if the storage keeps it. Raft does not use it. */
  readonly tip?: Uint8Array
}

const nothing = new Uint8Array(0)

/** The state of a node that has never run. */
export const fresh = (configuration: Configuration): Stored => ({
  hardState: { term: 0, vote: null, commit: 0 },
  snapshot: { index: 0, term: 0, configuration, data: nothing },
  entries: []
})

/** The approximate overhead of an entry, and of each member in a configuration, in bytes. */
const entryBytes = 16
const memberBytes = 40

/** An entry's size for flow control, in bytes. */
export const sizeOf = (entry: Entry): number => {
  switch (entry._tag) {
    case "command":
      return entryBytes + entry.data.length
    case "empty":
      return entryBytes
    case "configuration": {
      const { learners, learnersNext, outgoing, voters } = entry.configuration
      return entryBytes + memberBytes * (voters.length + outgoing.length + learners.length + learnersNext.length)
    }
  }
}
