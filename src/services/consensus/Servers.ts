/** What operators can see and decide about a Raft group of servers. */
import type { Effect } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Status } from "../../protocol/Status.ts"
import type { VoterChange, VotersStatus } from "../../protocol/Voters.ts"

export type Conflict = NonNullable<Status["conflicts"]>[number]

export interface Refusal {
  readonly detail: string
}

export interface Servers {
  /** Whether this node has deliberate membership, and so keeps its vote when it stops. */
  readonly isDurable: boolean
  /** Registers the function that says whether this node's rooms hold an action or an input. */
  readonly findPlay: (hasPlay: () => boolean) => void
  /** The last known name of a member. */
  readonly nameOf: (peer: PeerId) => string
  /** Null unless this is a durable server in a cluster. */
  readonly voters: () => VotersStatus | null
  /** Describes what a server without a cluster is waiting for. */
  readonly waitsFor: () => string | null
  /** Whether the peer belongs to another cluster. */
  readonly isRival: (peer: PeerId) => boolean
  readonly conflicts: () => ReadonlyArray<Conflict>
  /** Completes once the change is in the log. `voters` shows its progress. */
  readonly change: (change: VoterChange) => Effect.Effect<void, Refusal>
  /** Founds a cluster without waiting for the peers. */
  readonly found: Effect.Effect<void, Refusal>
}
