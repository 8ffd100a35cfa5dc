/** Hands a healthy host's reign to a peer that has all of its logs. */
import { Duration, Effect, Stream } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { ElectionService } from "../../../services/Election.ts"
import { background } from "../../../services/node/Supervisor.ts"
import { successors } from "./ChangingRules.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import { sendRecords } from "./SendingRecords.ts"
import * as Succession from "./Succession.ts"
import type { Syncing } from "./Syncing.ts"

/** The peers that could take over now. */
export const eligibleSuccessors = (context: HostContext): ReadonlyArray<PeerId> => {
  const { deploying: { deploy }, detector, hosting, store } = context
  const wanted = successors(context)
  const storers = detector.storers()
  const isFit = (peer: PeerId): boolean =>
    storers.get(peer) !== false && (!deploy.hasOtherRules(peer) || wanted.includes(peer))
  return hosting?.followers.inStep(store).filter(isFit) ?? []
}

/** Those of them to whom a stopping host hands over. Its partner needs nobody else's consent. */
export const heirs = (context: HostContext): ReadonlyArray<PeerId> => {
  const all = eligibleSuccessors(context)
  const partner = all.find((peer) => peer === context.pair?.partner())
  return partner === undefined ? all : [partner]
}

/** A successor that sees other peers may hand the role back, and play must continue meanwhile. */
const giveWayEveryMs = 1_000

/** Returns a function that hands over if another node's rules should run. */
export const givingWay = (
  context: HostContext,
  election: ElectionService,
  handOver: (to: PeerId) => Effect.Effect<boolean>
) => {
  let offeredAtMs = -Infinity
  let offers = 0
  const offer = Effect.fnUntraced(function*(hosting: Hosting, peers: ReadonlyArray<PeerId>) {
    if (election.now().role !== "host" || (hosting.running && context.nowMs() - offeredAtMs < giveWayEveryMs)) return
    const health = yield* context.detector.health
    const ready = peers.filter((peer) => health.get(peer)?.leaving === false && hosting.sync.answers.has(peer)).sort()
    // Successors take turns, in case one of them cannot take over.
    const to = ready.at(-1 - offers % ready.length)
    if (to === undefined) return
    offers++
    // A host that has ordered nothing has no events to pass on, and its successor syncs for itself.
    if (yield* hosting.running ? handOver(to) : election.handOver(to, [])) offeredAtMs = context.nowMs()
  })
  return (hosting: Hosting): Effect.Effect<void> => {
    const peers = successors(context)
    return peers.length === 0 ? Effect.void : offer(hosting, peers)
  }
}

/** Returns false if the peer lags or is gone. `running` is reopened if this node keeps hosting. */
export const handOverTo = (
  context: HostContext,
  { step }: Syncing,
  election: ElectionService,
  running: Effect.Latch
): (to: PeerId) => Effect.Effect<boolean> => {
  const { links, store } = context
  return Effect.fnUntraced(function*(to: PeerId) {
    const hosting = context.hosting
    if (hosting === null || !hosting.running || !eligibleSuccessors(context).includes(to)) return false
    if (context.sleep?.owes(hosting, to)) return false
    yield* step(hosting, { _tag: "suspended" })
    yield* sendRecords(context, hosting, store.ids(), "all")
    const cuts = store.ids().filter((room) => !hosting.followers.hasDeclined(to, room)).map((room) => ({
      room,
      seq: store.get(room)!.state.seq
    }))
    if (!(yield* election.handOver(to, cuts))) {
      yield* step(hosting, { _tag: "resumed" })
      return yield* Effect.as(running.open, false)
    }
    for (const { id: room, inputs: waiting } of context.liveRooms()) {
      for (const [seat, inputs, ticks] of waiting.drain()) {
        const named = ticks !== undefined && { ticks }
        yield* links.send(to, "input", { _tag: "inputs", reign: hosting.reign, room, seat, inputs, ...named })
      }
    }
    return true
  })
}

/** Accepts a host's offer once this node has all of its events, unless that takes too long. */
export const acceptOffers = (context: HostContext, election: ElectionService) => {
  const { config, detector, rooms } = context
  return background(
    "handover offers",
    Stream.runForEach(election.offers, (offer) =>
      Effect.gen(function*() {
        context.offered = offer.reign
        const withinMs = yield* Succession.handoverTimeoutMs(detector, config.handoverMs)
        const takeOver = Effect.zipRight(rooms.reached(offer.cuts), election.takeOver(offer.reign))
        yield* Effect.timeoutOption(takeOver, Duration.millis(withinMs))
      }))
  )
}
