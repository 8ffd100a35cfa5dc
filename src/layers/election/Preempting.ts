/** Preemption for a host that a Raft group has elected. */
import { Effect, PubSub, Stream } from "effect"
import { preemptor } from "../../core/Preemption.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { idleMs, paced } from "../../services/Activity.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import type { ElectionService, HandOverWish } from "../../services/Election.ts"
import { FailureDetector } from "../../services/FailureDetector.ts"
import * as Monotonic from "../../services/Monotonic.ts"
import { organ } from "../../services/Organs.ts"
import { inline } from "../queues/Subscribers.ts"

/** Emits the member that this node should hand over to, for as long as there is one. */
export const handoverTargets = Effect.fnUntraced(function*(election: Pick<ElectionService, "now" | "watch">) {
  const { preemptAfterMs, repeatMs } = yield* ClusterConfig
  const detector = yield* FailureDetector
  const nowMs = yield* Monotonic.reader
  const wished = yield* PubSub.sliding<HandOverWish>(1)
  /** Since when each peer that preempts has been up. */
  const upSince = new Map<PeerId, number>()
  const restart = (peer: PeerId): void => void (upSince.has(peer) && upSince.set(peer, nowMs()))

  yield* detector.watch(inline((change) => {
    if (change._tag === "up" && change.peer.preempts) upSince.set(change.peer.peerId, nowMs())
    else if (change._tag === "down") upSince.delete(change.peerId)
    else if (change._tag === "recovered") restart(change.peerId)
  }))
  // A host that hands over may be about to stop. If it stays, it must wait like a newcomer.
  yield* election.watch(inline(({ cause, over }) => {
    if (cause === "handover" && over[0] !== undefined) restart(over[0].host)
  }))

  const look = Effect.gen(function*() {
    const standing = election.now()
    if (standing.role !== "host" || standing.reign === null) return
    const [health, tooSlow, well] = yield* Effect.all([detector.health, detector.tooSlow, detector.well])
    const ready = standing.reign.members.filter((id) => {
      const peer = health.get(id)
      return peer?.state === "up" && !peer.leaving && nowMs() - (upSince.get(id) ?? Infinity) >= preemptAfterMs
    })
    const to = preemptor(standing.reign.host, ready, standing, { tooSlow, well })
    if (to !== undefined) yield* PubSub.publish(wished, { to })
  })
  yield* organ("preemption", paced(repeatMs, idleMs, look))
  return Stream.fromPubSub(wished)
})
