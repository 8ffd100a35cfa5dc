/** Makes a host hand over when `Placement` finds a follower that is clearly closer to the other members. */
import { Effect, Layer } from "effect"
import { Placement } from "../../../core/election/health/Placement.ts"
import { type Candidate, isAsFit } from "../../../core/tab/HostChoice.ts"
import type { Reach } from "../../../protocol/Heartbeat.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { Election } from "../../../services/Election.ts"
import { GameServer } from "../../../services/GameServer.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import { TabPresence } from "../../../services/tab/TabPresence.ts"

const checkEveryMs = 1_000

export const run = Effect.gen(function*() {
  const election = yield* Election
  const detector = yield* FailureDetector
  const server = yield* GameServer
  // With preemption the highest id hosts, and would take the role back.
  if ((yield* ClusterConfig).preempt && (yield* election.status).by === "bully") return
  const { peerId: self } = yield* NodeIdentity
  const presence = yield* TabPresence
  const placement = new Placement()

  /** The followers that would keep the role: neither overloaded, nor in a tab that is less fit than this node. */
  const eligible = Effect.gen(function*() {
    const health = yield* detector.health
    const well = yield* detector.well
    const host: Candidate = { peerId: self, tab: presence(), isOverloaded: false }
    const followers = new Map<PeerId, Reach>()
    for (const peerId of yield* server.followers) {
      const { leaving, reach, tab = null } = health.get(peerId) ?? {}
      const isFit = isAsFit({ peerId, tab, isOverloaded: !well.includes(peerId) }, host)
      if (reach !== undefined && leaving === false && isFit) followers.set(peerId, reach)
    }
    return followers
  })

  const look = Effect.gen(function*() {
    const own = election.now().role === "host" ? yield* detector.reach : null
    const followers = own === null ? new Map<PeerId, Reach>() : yield* eligible
    const to = placement.next(own, followers, Monotonic.nowMs(yield* Effect.clock))
    if (to === null || !(yield* server.handOver(to))) return
    yield* Effect.annotateLogs(Effect.logInfo("handing over to a closer node"), {
      to: to.slice(0, 8),
      worst_rtt_ms: own?.worstMs,
      new_worst_rtt_ms: followers.get(to)?.worstMs
    })
  })
  yield* supervised("host placement", paced(checkEveryMs, idleMs, look))
})

export const layer = Layer.scopedDiscard(run)
