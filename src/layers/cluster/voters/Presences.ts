/** Exchanges presences with linked runners to keep `KnownVoters` current, and drops links to other clusters. */
import { Effect, Layer } from "effect"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { type Presence, VotersMessage } from "../../../protocol/Voters.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { paced } from "../../../services/node/Activity.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { Calls } from "../../network/links/Calls.ts"
import { queued } from "../../network/queues/HandleEach.ts"
import * as ClusterActivity from "../ClusterActivity.ts"
import { emptied } from "../KnownRegistry.ts"
import { KnownVoters } from "./KnownVoters.ts"

const waitingMax = 65_536
const checkEveryMs = 1_000
const readMessage = bodyReader(VotersMessage)

export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const [known, links, calls] = yield* Effect.all([KnownVoters, PeerLinks, Calls])
  const activity = yield* ClusterActivity.service
  const run = yield* queued("presence sender", waitingMax)

  /** Peers whose link was too busy to take a message. */
  const missed = new Set<PeerId>()
  /** Sends a call without waiting for its answer, which keeps the messages in order. */
  const send = (peer: PeerId, message: typeof VotersMessage.Type): void => {
    const call = { _tag: "call", id: 0, callee: "presence", body: encodeBody(message, "msgpack") } as const
    run(Effect.map(links.send(peer, "call", call), (isSent) => isSent || missed.add(peer)))
  }
  const exchange = (peer: PeerId): void => {
    send(peer, { _tag: "ask" })
    if (known.own !== null) send(peer, known.own)
  }

  let sent: Presence | null = null
  known.watch(() => {
    activity.stir()
    const { cluster, health, own, peers } = known
    for (const [peer, { cluster: theirs }] of peers) {
      if (cluster === null || theirs === null || theirs.id === cluster.id) continue
      // The next handshake is refused, with a message on both sides.
      peers.delete(peer)
      run(links.disconnect(peer, "abandoned"))
    }
    if (own === null || own === sent) return
    sent = own
    for (const peer of health.keys()) send(peer, own)
  })

  calls.serve("presence", (body, from) => {
    const message = readMessage(body)
    if (message?._tag === "ask" && known.own !== null) send(from, known.own)
    if (message?._tag === "presence" && known.health.has(from)) {
      if (!known.hear(from, message)) run(links.disconnect(from, "abandoned"))
      known.changed()
    }
    return Effect.succeed(null)
  })
  yield* (yield* FailureDetector).watch((change) =>
    Effect.sync(() => {
      if (change._tag === "up") {
        const { peerId } = change.peer
        known.health.set(peerId, "up")
        // A presence that arrived before this notice was discarded, so ask for it.
        exchange(peerId)
      } else if (change._tag === "down" && change.reason !== "renewed") {
        known.health.delete(change.peerId)
        known.peers.delete(change.peerId)
      } else if (change._tag === "suspected" || change._tag === "recovered") {
        known.health.set(change.peerId, change._tag === "suspected" ? "suspect" : "up")
      } else return
      known.changed()
    })
  )
  const retry = Effect.sync(() => {
    const peers = [...missed].filter((peer) => known.health.has(peer))
    missed.clear()
    peers.forEach(exchange)
  })
  yield* supervised("presence retry", paced(checkEveryMs, checkEveryMs, retry))

  // A node without a log has nothing to lose: if its cluster has been founded again, it must restart to join that one.
  yield* supervised(
    "cluster check",
    paced(
      checkEveryMs,
      checkEveryMs,
      Effect.suspend(() => {
        const isSuperseded = !known.reachesLog() && known.log !== null
          && known.log.roster.some(({ peerId }) => known.refused.has(peerId))
        known.ageRefusals()
        return isSuperseded ? Effect.fail(emptied()) : Effect.void
      })
    )
  )
}))
