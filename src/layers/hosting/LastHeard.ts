/** A failover is measured from a room's last tick. In an idle room, it begins when the host was last heard. */
import { Effect } from "effect"
import { setBounded } from "../../core/data/BoundedMap.ts"
import { mayIdle } from "../../core/room/Stepless.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { FailureDetector } from "../../services/network/FailureDetector.ts"
import { inline } from "../network/queues/Subscribers.ts"

const rememberedMax = 256

/** Returns the time until which a host's rooms may have been idle, by the clock `nowMs`. */
export const idleUntil = Effect.fnUntraced(function*(nowMs: () => number) {
  const detector = yield* FailureDetector
  if (!mayIdle(yield* CurrentGame)) return (): number => -Infinity
  const lostAtMs = new Map<PeerId, number>()
  yield* detector.watch(inline((change) => {
    if (change._tag === "up") lostAtMs.delete(change.peer.peerId)
    else if (change._tag === "recovered") lostAtMs.delete(change.peerId)
    else if ((change._tag === "suspected" || change._tag === "down") && !lostAtMs.has(change.peerId)) {
      setBounded(lostAtMs, change.peerId, nowMs() - (change._tag === "down" ? 0 : change.silentMs), rememberedMax)
    }
  }))
  return (host: PeerId): number => lostAtMs.get(host) ?? nowMs()
})
