import { assert, it } from "@effect/vitest"
import { Effect, Layer } from "effect"
import * as BeatChannelNone from "../../../../src/layers/network/health/BeatChannelNone.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as ManagedMesh from "../../../../src/layers/network/links/ManagedMesh.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import type { HandshakeMessage } from "../../../../src/protocol/Handshake.ts"
import { encodeMessage } from "../../../../src/protocol/LinkBody.ts"
import { membersMax } from "../../../../src/protocol/Reign.ts"
import { usual } from "../../../../src/services/clients/AddressLimits.ts"
import { Discovery, type DiscoveryService } from "../../../../src/services/Discovery.ts"
import { Application } from "../../../../src/services/node/Application.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { idOf, introductionOf, nonce } from "../../../../src/tools/transportkit/LinkNodes.ts"

/** A node at 10.0.0.1, and a way to connect to it from any address as node n. */
const house = Effect.gen(function*() {
  const { mesh } = yield* ManagedMesh.make({
    place: { address: "10.0.0.1", port: 1 },
    format: "msgpack",
    nonce: () => nonce
  })
  const idle = () => {}
  const begin = (there: string, n: number, ...more: ReadonlyArray<HandshakeMessage>) => {
    const ends = { here: "10.0.0.1", there }
    const link = mesh.begin(
      "acceptor",
      null,
      () => ({ remote: there, ends, wake: idle, end: idle, destroy: idle }),
      null
    )
    for (const message of [{ _tag: "hello", me: introductionOf(n) } as const, ...more]) {
      link.receive(encodeMessage("handshake", message, "msgpack"))
    }
  }
  return { mesh, begin, link: (there: string, n: number) => begin(there, n, { _tag: "confirm", nonce }) }
})

const alone = BeatChannelNone.layer.pipe(Layer.provideMerge(Layer.mergeAll(
  Layer.succeed(Discovery, {} as DiscoveryService),
  MessageQueuesBounded.layer,
  NodeIdentityFixed.layer({ peerId: idOf(1) }),
  ClusterConfig.layer({ cluster: "test" }),
  Application.layer({ name: "none", version: 1 })
)))

it.scoped("a partial handshake in a peer's name does not block dialling the real peer", () =>
  Effect.gen(function*() {
    const { begin, mesh } = yield* house
    begin("10.0.0.99", 2)
    assert.isFalse(mesh.table.beingDialledBy(idOf(2), "10.0.0.2"))
    begin("10.0.0.2", 2)
    assert.isTrue(mesh.table.beingDialledBy(idOf(2), "10.0.0.2"))
  }).pipe(Effect.provide(alone)))

it.scoped("an address that links a hundred fake nodes keeps its share, and leaves room for others", () =>
  Effect.gen(function*() {
    const { link, mesh } = yield* house
    const linked = (from: number, to: number) =>
      Array.from({ length: to - from }, (_, i) => idOf(from + i)).filter((id) => mesh.table.linked(id)).length
    for (let n = 100; n < 200; n++) link("10.0.0.99", n)
    assert.strictEqual(linked(100, 200), usual.links)
    link("10.0.0.2", 2)
    link("::ffff:10.0.0.3", 3)
    // Nodes on this machine are not limited.
    for (let n = 10; n < 10 + membersMax - 1 - usual.links - 2; n++) link("127.0.0.1", n)
    assert.strictEqual(linked(2, 99), membersMax - 1 - usual.links)
    // A node that was linked before is readmitted.
    link("10.0.0.99", 100)
    assert.strictEqual(linked(100, 200), usual.links)
  }).pipe(Effect.provide(alone)))
