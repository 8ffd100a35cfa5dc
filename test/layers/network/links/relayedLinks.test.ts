/** When a node opens and advertises relayed links. */
import { Effect, Layer } from "effect"
import { assert, it } from "vitest"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import type { Link } from "../../../../src/layers/network/links/Link.ts"
import { LinkRelay } from "../../../../src/layers/network/links/LinkRelay.ts"
import * as LinkRoutes from "../../../../src/layers/network/links/LinkRoutes.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import { lengthBytes } from "../../../../src/protocol/Frame.ts"
import type { HandshakeMessage } from "../../../../src/protocol/Handshake.ts"
import { encodeMessage } from "../../../../src/protocol/LinkBody.ts"
import { type Detector, FailureDetector, type HealthChange } from "../../../../src/services/network/FailureDetector.ts"
import { type Links, PeerLinks } from "../../../../src/services/PeerLinks.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { idOf, introductionOf, nonce } from "../../../../src/tools/transportkit/LinkNodes.ts"

it("only a hello opens a relayed connection, not a late frame of one that has closed", () => {
  let opened = 0
  const relay = new LinkRelay({
    peerId: idOf(3),
    nowMs: () => 0,
    addressOf: () => null,
    sendDirectly: () => true,
    connected: () => ({ serial: ++opened }) as Link,
    later: () => {}
  })
  const openedAfter = (message: HandshakeMessage): number => {
    const frame = encodeMessage("handshake", message, "msgpack").subarray(lengthBytes)
    relay.take(idOf(2), { _tag: "carry", way: [1, 2, 3].map(idOf), dialled: true, channel: 1, frame })
    return opened
  }
  assert.strictEqual(openedAfter({ _tag: "confirm", nonce }), 0)
  assert.strictEqual(openedAfter({ _tag: "hello", me: introductionOf(1) }), 1)
})

it("routes are advertised even if rounding leaves less than a nanosecond to wait", () => {
  let advertised = 0
  let report: (change: HealthChange) => Effect.Effect<unknown>
  const services = Layer.mergeAll(
    MessageQueuesBounded.layer,
    NodeIdentityFixed.layer({ peerId: idOf(1) }),
    Layer.succeed(PeerLinks, { broadcast: () => Effect.sync(() => advertised++) } as unknown as Links),
    Layer.succeed(FailureDetector, {
      watch: (observer: typeof report) => Effect.sync(() => report = observer)
    } as unknown as Detector)
  )
  // The advertisement is due 50 ms after the change. On a clock that starts at 0, this sum is rounded up.
  const changeAtNanos = 14_000_042
  assert.isAbove(changeAtNanos / 1e6 + 50, (changeAtNanos + 50e6) / 1e6)
  VirtualTime.runSync(
    Effect.gen(function*() {
      const time = yield* VirtualTime.clock
      time.unsafeCurrentTimeNanos = () => BigInt(time.elapsedNanos)
      yield* LinkRoutes.make
      yield* Effect.sleep(BigInt(changeAtNanos))
      yield* report({ _tag: "down", peerId: idOf(2), reason: "closed" })
      yield* Effect.sleep(100)
    }).pipe(Effect.provide(services))
  )
  assert.strictEqual(advertised, 1)
})
