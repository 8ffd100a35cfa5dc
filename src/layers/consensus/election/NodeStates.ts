/** The node states shown to users. A node is not shown as `up` while it cannot play. */
import { Clock, Effect } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals } from "../../../protocol/Reign.ts"
import type { PeerStatus, Status } from "../../../protocol/Status.ts"
import { Election } from "../../../services/Election.ts"
import { FailureDetector, type PeerHealth } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { supervised } from "../../../services/node/Supervisor.ts"

/** A node is shown as waiting only after this long, so that a normal failover does not flicker. */
const waitingAfterMs = 750
/** States are polled rather than updated on each change, because changes arrive just when a failover needs the CPU. */
const checkEveryMs = 250

export interface NodeStates {
  /** If this node is stalled, how many events it is behind its host. */
  readonly behind: number | null
  readonly role: Status["role"]
  /** This node's state. */
  readonly state: PeerStatus["state"]
  /** The state of a linked peer. */
  readonly of: (peer: PeerId) => { readonly state: PeerStatus["state"]; readonly behind: number | null }
}

export const make = Effect.gen(function*() {
  const { peerId: self } = yield* NodeIdentity
  const election = yield* Election
  const detector = yield* FailureDetector
  const clock = yield* Clock.clockWith(Effect.succeed)
  /** Since when each node has had no host, or a different host from this node, in monotonic milliseconds. */
  const apartSince = new Map<PeerId, number>()

  const look = Effect.gen(function*() {
    const nowMs = Monotonic.nowMs(clock)
    const { reign, role } = yield* election.standing
    const health = yield* detector.health
    const behind = yield* detector.behind
    const isApart = (peer: PeerHealth | null): boolean =>
      role === "electing" || (peer !== null && peer.reign !== null && !equals(peer.reign, reign))
    for (const id of apartSince.keys()) if (id !== self && !health.has(id)) apartSince.delete(id)
    for (const [id, peer] of [[self, null] as const, ...health]) {
      if (!isApart(peer)) apartSince.delete(id)
      else if (!apartSince.has(id)) apartSince.set(id, nowMs)
    }
    const waits = (id: PeerId): boolean => nowMs - (apartSince.get(id) ?? Infinity) >= waitingAfterMs
    const states: NodeStates = {
      behind,
      role: role === "peer" && behind !== null ? "stalled" : role,
      state: behind !== null ? "stalled" : waits(self) ? "waiting" : "up",
      of: (id) => {
        const peer = health.get(id)
        if (peer === undefined) return { state: "up", behind: null }
        const { behind, state } = peer
        return { state: state !== "up" ? state : behind !== null ? "stalled" : waits(id) ? "waiting" : "up", behind }
      }
    }
    return states
  })
  const rest = Effect.suspend(() => detector.restWhileAlone() ?? Effect.void)
  yield* supervised("node state poller", paced(checkEveryMs, idleMs, Effect.zipRight(look, rest)))
  return look
})
