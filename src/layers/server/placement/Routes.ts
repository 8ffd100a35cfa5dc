/**
 * Routes around cuts. A runner or gateway that cannot reach a runner links to it through the processes that can, so a
 * cluster whose network is still connected works as if nothing were cut.
 */
import { Context, Effect, Layer } from "effect"
import { type CutChange, Cuts, type Sighting } from "../../../core/cluster/Cuts.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import * as LinkRoutes from "../../network/links/LinkRoutes.ts"
import { KnownRegistry } from "./KnownRegistry.ts"

const checkEveryMs = 250

const make = Effect.gen(function*() {
  const [known, links, detector, self] = yield* Effect.all([KnownRegistry, PeerLinks, FailureDetector, NodeIdentity])
  const clock = yield* Effect.clock
  const routeFinder = yield* LinkRoutes.make
  // Routes to gateways are not offered: a gateway dials the runners itself, and needs no link to another gateway.
  const offer = (): void => routeFinder.offerOnly(known.now.members.map(({ peerId }) => peerId))
  offer()
  known.watch(offer)

  const cuts = new Cuts()
  const listeners: Array<(change: CutChange) => void> = []
  const look = Effect.zipWith(links.peers, detector.health, (peers, health) => {
    const { members } = known.now
    const names = new Map([...members, ...peers].map(({ name, peerId }) => [peerId, name]))
    const nameOf = (peerId: PeerId) => names.get(peerId) ?? peerId.slice(0, 8)
    const sightings = [...names].filter(([peerId]) => peerId !== self.peerId).map(([peerId, name]): Sighting => {
      const link = health.get(peerId)?.state === "up" ? peers.find((one) => one.peerId === peerId) : undefined
      const isRunner = members.some((one) => one.peerId === peerId)
      return { peerId, name, isRunner, via: link === undefined ? null : link.via.map(nameOf) }
    })
    const changes = cuts.look(sightings, Monotonic.nowMs(clock), clock.unsafeCurrentTimeMillis())
    for (const change of changes) for (const listener of listeners) listener(change)
  })
  yield* supervised("cut detection", paced(checkEveryMs, idleMs, look))

  return {
    /** The peers that this process cannot reach directly. */
    cuts: () => cuts.all,
    /** Listeners are called synchronously. */
    watch: (listener: (change: CutChange) => void): void => void listeners.push(listener)
  }
})

export class Routes extends Context.Tag("hostless/cluster/Routes")<Routes, Effect.Effect.Success<typeof make>>() {
  static readonly layer = Layer.scoped(Routes, make)
  static readonly layerNone = Layer.succeed(Routes, { cuts: () => [], watch: () => {} })
}
