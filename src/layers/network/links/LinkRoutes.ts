/**
 * Opens relayed links to nodes that this node cannot reach directly but its peers can. It drives `core/network/Ways` with link
 * and health changes. Code that uses links can therefore assume that, shortly after any change, all nodes of a
 * connected network are linked.
 */
import { Effect, FiberMap, Layer } from "effect"
import { RouteFinder, type Steps } from "../../../core/network/RouteFinder.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { FailureDetector, type HealthChange } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { supervised, watched } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { handleEach } from "../queues/HandleEach.ts"

const applyChange = (routeFinder: RouteFinder, change: HealthChange, now: number): void => {
  switch (change._tag) {
    case "up":
      return routeFinder.linked(change.peer.peerId, change.peer.via, now)
    case "down":
      return routeFinder.lost(change.peerId, now)
    case "suspected":
    case "recovered":
      return routeFinder.hears(change.peerId, change._tag === "recovered", now)
    case "reported":
      return routeFinder.reigns(change.peerId, change.reign?.host === change.peerId, now)
  }
}

export const make = Effect.gen(function*() {
  const { peerId: self } = yield* NodeIdentity
  const links = yield* PeerLinks
  const queues = yield* MessageQueues
  const detector = yield* FailureDetector
  const nowMs = yield* Monotonic.reader

  const routeFinder = new RouteFinder(self)
  const work = Effect.unsafeMakeLatch(false)
  const dials = yield* FiberMap.make<PeerId>()
  /** Applies a change and wakes the routing loop. */
  const after = (change: () => void) =>
    Effect.sync(() => {
      change()
      work.unsafeOpen()
    })

  const dial = ({ peerId, via }: Steps["dials"][number]) =>
    FiberMap.run(
      dials,
      peerId,
      watched(
        "relayed link dialer",
        Effect.zipRight(links.reach(peerId, via), after(() => routeFinder.settled(peerId, nowMs())))
      )
    )

  const step = Effect.gen(function*() {
    work.unsafeClose()
    const { dials: due, dueAt, over, tell } = routeFinder.next(nowMs())
    for (const peerId of over) yield* FiberMap.remove(dials, peerId)
    for (const one of due) yield* dial(one)
    if (tell !== null) yield* links.broadcast(tell.to, "ways", tell.message)
    // Round up to whole milliseconds: a sleep shorter than a nanosecond would not advance the clock.
    yield* dueAt === null ? work.await : Effect.timeoutOption(work.await, Math.max(1, Math.ceil(dueAt - nowMs())))
  })

  yield* detector.watch((change) => after(() => applyChange(routeFinder, change, nowMs())))
  yield* handleEach("ways", queues.take("ways"), ({ from, message }) => after(() => routeFinder.hasTold(from, message)))
  yield* supervised("link routing", Effect.forever(step))

  return {
    /** Limits the peers to which this node offers routes. */
    offerOnly: (peers: ReadonlyArray<PeerId>): void => {
      routeFinder.offerOnly(peers, nowMs())
      work.unsafeOpen()
    }
  }
})

export const layer = Layer.scopedDiscard(make)
