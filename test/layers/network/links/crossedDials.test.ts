/** Two nodes dial each other, and the lower node's connection, which has precedence, is stuck. */
import { assert, it } from "@effect/vitest"
import { Effect, Layer } from "effect"
import * as BeatChannelNone from "../../../../src/layers/network/health/BeatChannelNone.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import type { Role } from "../../../../src/layers/network/links/LinkProtocol.ts"
import * as ManagedMesh from "../../../../src/layers/network/links/ManagedMesh.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import type { HandshakeMessage } from "../../../../src/protocol/Handshake.ts"
import { encodeMessage } from "../../../../src/protocol/LinkBody.ts"
import { Discovery, type DiscoveryService } from "../../../../src/services/Discovery.ts"
import { Application } from "../../../../src/services/node/Application.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { idOf, introductionOf, nonce } from "../../../../src/tools/transportkit/LinkNodes.ts"

const node = (n: number) =>
  BeatChannelNone.layer.pipe(Layer.provideMerge(Layer.mergeAll(
    Layer.succeed(Discovery, {} as DiscoveryService),
    MessageQueuesBounded.layer,
    NodeIdentityFixed.layer({ peerId: idOf(n) }),
    ClusterConfig.layer({ cluster: "test" }),
    Application.layer({ name: "none", version: 1 })
  )))

/** Opens connections with node `peer`, and plays that node's part in their handshakes. */
const connectionsWith = Effect.fnUntraced(function*(peer: number) {
  const place = { address: "10.0.0.9", port: 1 }
  const { mesh } = yield* ManagedMesh.make({ place, format: "msgpack", nonce: () => nonce })
  const me = introductionOf(peer)
  const messages: Record<"hello" | "welcome" | "confirm", HandshakeMessage> = {
    hello: { _tag: "hello", me },
    welcome: { _tag: "welcome", me, nonce },
    confirm: { _tag: "confirm", nonce }
  }
  const idle = () => {}
  const wire = () => ({ remote: "peer", ends: null, wake: idle, end: idle, destroy: idle })
  return (role: Role) => {
    let result = "pending"
    const link = mesh.begin(role, role === "dialer" ? idOf(peer) : null, wire, (outcome) => {
      result = outcome._tag === "refused" ? outcome.refusal.reason : outcome._tag
    })
    return (stage: keyof typeof messages): string => {
      link.receive(encodeMessage("handshake", messages[stage], "msgpack"))
      return result
    }
  }
})

it.scoped("a node whose own dial is stuck accepts the higher node's second dial", () =>
  Effect.gen(function*() {
    const open = yield* connectionsWith(2)
    const stuck = open("dialer")
    assert.strictEqual(open("acceptor")("hello"), "direction")
    const second = open("acceptor")
    assert.deepStrictEqual([second("hello"), second("confirm")], ["pending", "up"])
    assert.strictEqual(stuck("welcome"), "duplicate")
  }).pipe(Effect.provide(node(1))))

it.scoped("a node completes its second dial if the lower node's handshake is stuck", () =>
  Effect.gen(function*() {
    const open = yield* connectionsWith(1)
    assert.strictEqual(open("acceptor")("hello"), "pending")
    assert.strictEqual(open("dialer")("welcome"), "direction")
    assert.strictEqual(open("dialer")("welcome"), "up")
  }).pipe(Effect.provide(node(2))))

it.scoped("each new dial of the lower node has precedence again", () =>
  Effect.gen(function*() {
    const open = yield* connectionsWith(2)
    open("dialer")
    assert.strictEqual(open("acceptor")("hello"), "direction")
    const fresh = open("dialer")
    assert.strictEqual(open("acceptor")("hello"), "direction")
    assert.strictEqual(fresh("welcome"), "up")
  }).pipe(Effect.provide(node(1))))
