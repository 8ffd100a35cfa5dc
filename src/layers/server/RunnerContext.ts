/** The dependencies that all parts of a runner share. */
import type { LostGateways } from "../../core/cluster/Lockouts.ts"
import type { Membership } from "../../core/cluster/Membership.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type * as RulesChange from "./deploys/RulesChange.ts"
import type { Post } from "./placement/Post.ts"
import type { Measure } from "./status/ClusterMetrics.ts"

export interface RunnerContext extends RulesChange.RulesContext {
  readonly group: string
  /** A newer version whose rooms this runner takes back. */
  readonly undoVersion: number | undefined
  readonly post: Post
  readonly membership: Membership
  /** The linked gateways that run this game version. */
  readonly gateways: Set<PeerId>
  readonly lostGateways: LostGateways
  readonly measure: Measure
  /** Whether an event must be in the journal before clients see it. */
  readonly waitsForJournal: boolean
  /** Called with each state when it becomes visible to clients, and the time since it was ordered. */
  readonly released: (state: RoomState, ageMs: number) => void
  /** Called with a room's last state when it leaves memory. */
  readonly unloaded: (state: RoomState) => void
  readonly reject: (peer: PeerId, detail: string) => void
  /** Logs why a snapshot is invalid. */
  readonly refused: (state: RoomState) => void
}
