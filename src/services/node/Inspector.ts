/** Gives a tool such as the lab a view of a node's internal state. There is none by default, which costs nothing. */
import { Context } from "effect"
import type * as Bully from "../../core/election/bully/State.ts"
import type { Raft } from "../../core/raft/Raft.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { ReplicationMessage } from "../../protocol/Replication.ts"

/** The bully election's state, and the timeout of its current phase if it has one. */
export interface BullyView {
  readonly state: Bully.State
  readonly timer: { readonly elapsedMs: number; readonly timeoutMs: number } | null
}

/** All members are called synchronously, and must not throw. */
export interface InspectorService {
  /** The bully election has started. `read` returns its current state. */
  readonly bully: (read: () => BullyView) => void
  /** The node has entered a Raft group whose clock ticks every `tickMs`, or has left its group (null). */
  readonly raft: (log: { readonly raft: Raft; readonly tickMs: number } | null) => void
  /** The node has ignored a message that was sent in the reign `sent`, because it does not follow that reign. */
  readonly fenced: (message: ReplicationMessage, sent: ReignRef) => void
}

export class Inspector
  extends Context.Reference<Inspector>()("hostless/Inspector", { defaultValue: (): InspectorService | null => null })
{}
