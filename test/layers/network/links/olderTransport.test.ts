/** A transport and a discovery layer written against the first release's interfaces still compile and run a cluster. */
import { Context, Effect, Exit, Layer, Logger, LogLevel, Scope, Stream } from "effect"
import { assert, it } from "vitest"
import { Gather } from "../../../../src/entries/games.ts"
import { BeatChannelNone, Engine, MessageQueuesBounded, NodeIdentityFixed } from "../../../../src/entries/layers.ts"
import { Subscribers } from "../../../../src/layers/network/queues/Subscribers.ts"
import { PeerId } from "../../../../src/protocol/Ids.ts"
import * as Services from "../../../../src/services/index.ts"
import { VirtualTime } from "../../../../src/tools/simulation/index.ts"

interface Member {
  readonly queues: Services.Queues
  readonly changes: Subscribers<Services.LinkChange>
}

const place = { address: "127.0.0.1", port: 1 }

/** `via` is null, not an array. */
const peerOf = (peerId: PeerId) => ({
  peerId,
  incarnation: 0,
  name: peerId.slice(0, 4),
  address: place.address,
  beatPort: null,
  clientPort: null,
  page: null,
  preempts: true,
  via: null
})

/** Links everyone in `members`. It has no `received` and no `unanswered`, and its `reach` takes a single carrier. */
const links = (members: Map<PeerId, Member>) =>
  Layer.scoped(
    Services.PeerLinks,
    Effect.gen(function*() {
      const { peerId: self } = yield* Services.NodeIdentity
      const changes = new Subscribers<Services.LinkChange>("links", 64, "dying")
      const peers = () => [...members.keys()].filter((peerId) => peerId !== self).map(peerOf)
      const ups = () => peers().map((peer) => ({ _tag: "up" as const, peer }))
      for (const other of members.values()) other.changes.publish({ _tag: "up", peer: peerOf(self) })
      members.set(self, { queues: yield* Services.MessageQueues, changes })
      yield* Effect.addFinalizer(() =>
        Effect.sync(() => {
          members.delete(self)
          for (const other of members.values()) other.changes.publish({ _tag: "down", peerId: self, reason: "closed" })
        })
      )
      const send: Services.Links["send"] = (to, conversation, message) =>
        Effect.sync(() => members.get(to)?.queues.offer(conversation, { from: self, message }) === "accepted")
      return Services.PeerLinks.of({
        place,
        peers: Effect.sync(peers),
        changes: changes.stream(ups),
        watch: (observer) => changes.watch(ups, observer),
        send,
        broadcast: (to, conversation, message) =>
          Effect.forEach(to, (peerId) => send(peerId, conversation, message), { discard: true }),
        reach: (_peer: PeerId, _via: PeerId) => Effect.void,
        renew: () => Effect.void,
        disconnect: () => Effect.void,
        reject: () => Effect.void,
        counters: Effect.succeed({ framesIn: 0, framesOut: 0, framesRejected: 0 })
      })
    })
  )

const idOf = (n: number) => PeerId.make(`${n}0000000-0000-4000-8000-000000000000`)

/** Its announcements have protocol version 1. */
const discovery = Layer.succeed(Services.Discovery, {
  announce: () => Effect.void,
  announcements: Stream.succeed({
    hostless: 1 as const,
    kind: "announce" as const,
    cluster: "default",
    game: "gather",
    peerId: idOf(1),
    name: "one",
    ...place,
    clientPort: null
  }),
  places: Stream.empty,
  otherGames: Effect.succeed([]),
  rejected: Effect.succeed(0)
})

it("three nodes elect a host, report their peers and fail over", () => {
  const members = new Map<PeerId, Member>()
  const start = (n: number) =>
    Effect.gen(function*() {
      const scope = yield* Effect.acquireRelease(Scope.make(), (scope) => Scope.close(scope, Exit.void))
      const node = Engine.layer.pipe(
        Layer.provideMerge(Layer.mergeAll(links(members), discovery, BeatChannelNone.layer)),
        Layer.provideMerge(MessageQueuesBounded.layer),
        Layer.provideMerge(NodeIdentityFixed.layer({ peerId: idOf(n) })),
        Layer.provideMerge(Services.ClusterConfig.layer({})),
        Layer.provideMerge(Services.CurrentGame.layer(Gather))
      )
      const { status } = Context.get(yield* Layer.buildWithScope(node, scope), Services.NodeStatus)
      return { status, stop: Scope.close(scope, Exit.void) }
    })
  const [before, after] = VirtualTime.runSync(
    Effect.scoped(Effect.gen(function*() {
      const [first, , third] = yield* Effect.forEach([1, 2, 3], start)
      yield* Effect.sleep("5 seconds")
      const before = yield* first!.status
      yield* Effect.fork(third!.stop)
      yield* Effect.sleep("3 seconds")
      return [before, yield* first!.status] as const
    })).pipe(Logger.withMinimumLogLevel(LogLevel.Warning)),
    { seed: 1 }
  )
  assert.deepStrictEqual([before.host, after.host], [idOf(3), idOf(2)])
  assert.deepStrictEqual(before.peers.map(({ state, via }) => [state, via]), [["up", null], ["up", null]])
  assert.deepStrictEqual(before.unanswered, [])
  assert.isAbove(after.clock, before.clock)
})
