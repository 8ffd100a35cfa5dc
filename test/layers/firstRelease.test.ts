/** Programs written for the first release use members and forms that have been superseded since. */
import { Context, Deferred, Effect, Layer, Struct } from "effect"
import { assert, describe, it } from "vitest"
import { games } from "../../src/entries/games.ts"
import * as GameClientLocal from "../../src/layers/clients/GameClientLocal.ts"
import { GroupDisk } from "../../src/layers/consensus/group/RaftGroupStorageMemory.ts"
import * as ReplicaFolding from "../../src/layers/host/ticking/ReplicaFolding.ts"
import * as NodeIdentityFixed from "../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as VirtualLan from "../../src/layers/node/virtual/VirtualLan.ts"
import { VirtualNetwork } from "../../src/layers/node/virtual/VirtualNetwork.ts"
import * as VirtualNode from "../../src/layers/node/virtual/VirtualNode.ts"
import { wholeCable } from "../../src/layers/node/virtual/VirtualPaths.ts"
import { mainRoom, type SeatToken } from "../../src/protocol/Ids.ts"
import { GameClient } from "../../src/services/clients/GameClient.ts"
import { RaftGroupStorage } from "../../src/services/consensus/RaftGroupStorage.ts"
import { Replica } from "../../src/services/host/Replica.ts"
import { Stalls } from "../../src/services/network/Stalls.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import * as Complete from "../../src/services/node/Complete.ts"
import { idOf } from "../../src/tools/transportkit/LinkNodes.ts"

const basics = { identity: NodeIdentityFixed.layer({ peerId: idOf(1) }), settings: { listenMs: 1 } }
const player = { token: "0a".repeat(16) as SeatToken, profile: { name: "Ada", color: "#3f9bdc" } }
const tickingNode = Effect.flatMap(
  VirtualLan.make(),
  (lan) => Layer.build(VirtualNode.layerOf(lan, { ...basics, game: games["gather"]! }))
)

describe("a program written for the first release", () => {
  it("sets the conditions of one direction", () => {
    const network = new VirtualNetwork(() => 0, () => {}, () => 0)
    const [a, b] = [network.join(idOf(1)), network.join(idOf(2))]
    assert.deepStrictEqual(network.others(a), [b])
    network.setConditions(a.peerId, b.peerId, { ...wholeCable, latencyMs: 50 })
    assert.deepStrictEqual([network.arrival(a, b, 1), network.arrival(b, a, 1)], [50e6, 1e6])
    network.setConditions(a.peerId, b.peerId, null)
    assert.strictEqual(network.arrival(a, b, 1), 1e6)
  })

  it.each(["disk", "storage"])("gives a committed game its own %s", (form) =>
    Effect.gen(function*() {
      const disk = new GroupDisk()
      const { begin, last } = disk.open()
      const groups = Layer.succeed(RaftGroupStorage, { last, begin: (kept) => begin(kept) })
      const options = { ...basics, game: games["raftian"]!, ...(form === "disk" ? { disk } : { groups }) }
      const node = yield* Layer.build(VirtualNode.committedLayerOf(yield* VirtualLan.make(), options))
      yield* Context.get(node, GameClient).take(mainRoom, player)
      assert.isNotNull(yield* disk.open().last)
    }).pipe(Effect.scoped, Effect.runPromise))

  it("plays through a replica and a client that have no follow, now or moderate", () =>
    Effect.gen(function*() {
      const node = yield* tickingNode
      const replica = Struct.omit(Context.get(node, Replica), "follow", "now") as Replica["Type"]
      const own = yield* Effect.provide(Layer.build(GameClientLocal.layer), Context.add(node, Replica, replica))
      const client = Complete.ofClient(Struct.omit(Context.get(own, GameClient), "follow", "moderate"))
      const held = yield* client.take(mainRoom, player)
      const seen = yield* Deferred.make<unknown>()
      yield* client.follow(mainRoom, (shown) => {
        if (held.within(shown) !== null) Deferred.unsafeDone(seen, Effect.succeed(held.within(shown)))
      })
      assert.strictEqual(yield* seen, held.seat)
    }).pipe(Effect.scoped, Effect.runPromise))

  it("builds a replica without ClusterConfig and Stalls", () =>
    Effect.gen(function*() {
      const node = Context.omit(ClusterConfig, Stalls)(yield* tickingNode)
      const replica = Context.get(yield* Effect.provide(Layer.build(ReplicaFolding.layer), node), Replica)
      assert.deepStrictEqual(yield* replica.rooms, [])
    }).pipe(Effect.scoped, Effect.runPromise))
})
