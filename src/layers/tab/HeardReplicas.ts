/** The replicas that announce themselves at the meeting, and a light client's choice of which to link with. */
import { Context } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { RulesId } from "../../protocol/RulesId.ts"
import type { Watch } from "../../services/node/Watch.ts"

export interface HeardReplica {
  readonly peerId: PeerId
  readonly name: string
  readonly endpoint: string
  /** The rules for which it serves light clients. Null for a Node process. */
  readonly serves: RulesId | null
  /** When it was last heard, by the monotonic clock. */
  readonly heardAtMs: number
}

export class HeardReplicas extends Context.Tag("hostless/tab/HeardReplicas")<HeardReplicas, {
  /** A replica leaves the list with its goodbye or demotion, or when it has no link and has stopped answering. */
  readonly list: () => ReadonlyArray<HeardReplica>
  /** Reports the list at once, and whenever a replica enters it, leaves it or restarts. */
  readonly watch: Watch<ReadonlyArray<HeardReplica>>
  /** Asks all replicas to answer now. A light client does so by itself while it lacks a link that it needs. */
  readonly seek: () => void
  /**
   * Replaces the replicas that this tab dials and stays linked with while it is a light client. Its other links close a
   * moment later. A replica links with all replicas.
   */
  readonly keep: (replicas: Iterable<PeerId>) => void
}>() {}
