/** Makes a hosting tab hand over when `HostChoice` says so. */
import { Clock, Effect, Layer } from "effect"
import { areNarrow } from "../../core/election/health/Congestion.ts"
import { isSame, rulesOf } from "../../core/host/RulesId.ts"
import { successorOf } from "../../core/tab/HostChoice.ts"
import { Election } from "../../services/Election.ts"
import { GameServer } from "../../services/GameServer.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { FailureDetector } from "../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { idleMs, paced } from "../../services/node/Activity.ts"
import { supervised } from "../../services/node/Supervisor.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { Pairing } from "../../services/tab/Pairing.ts"
import { TabPresence } from "../../services/tab/TabPresence.ts"

/** A phone gives a hidden page only a moment before it suspends it. */
const checkEveryMs = 50
/** The pause after an offer, so that a successor that does not take over cannot keep the game stalled. */
export const offerAgainMs = 2_000
/** How long the winner of an election looks for a better host. */
const standInMs = 3_000

export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const election = yield* Election
  const detector = yield* FailureDetector
  const server = yield* GameServer
  const presence = yield* TabPresence
  const { peerId: self } = yield* NodeIdentity
  const links = yield* PeerLinks
  const pairing = yield* Pairing
  const own = rulesOf(yield* CurrentGame)
  let hosting: { readonly epoch: number; readonly sinceMs: number } | null = null

  const look = Effect.gen(function*() {
    const { cause, reign, role } = election.now()
    if (role !== "host" || reign === null) return
    const nowMs = yield* Clock.currentTimeMillis
    if (hosting?.epoch !== reign.epoch) hosting = { epoch: reign.epoch, sinceMs: nowMs }
    const health = yield* detector.health
    const tooSlow = yield* detector.tooSlow
    // If the game or a common machine is the cause, the others are only about to be found too slow.
    const well = tooSlow.includes(self) ? yield* detector.well : null
    const able = new Set((yield* links.peers).flatMap(({ peerId, rules = own }) => isSame(rules, own) ? peerId : []))
    const followers = (yield* server.followers).filter((peerId) => able.has(peerId)).flatMap((peerId) => {
      const peer = health.get(peerId)
      // Only a heartbeat shows whether the peer is a tab, and the round trip is known once one has arrived.
      return peer?.state !== "up" || peer.leaving || peer.rttMs === null
        ? []
        : [{
          peerId,
          tab: peer.tab ?? null,
          isOverloaded: tooSlow.includes(peerId) || well?.includes(peerId) === false || peer.isCongested === true
        }]
    })
    const isStandIn = (cause === "crash" || cause === "silence") && nowMs - hosting.sinceMs < standInMs
    // With a single peer, there is no telling whose link is narrow.
    const host = {
      peerId: self,
      tab: presence(),
      isOverloaded: tooSlow.includes(self) || areNarrow(health.values(), 2)
    }
    const successor = successorOf(host, followers, isStandIn, pairing?.partner)
    if (successor !== null && (yield* server.handOver(successor))) {
      yield* Effect.sleep(offerAgainMs)
    }
  })
  yield* supervised("host preference", paced(checkEveryMs, idleMs, look))
}))
