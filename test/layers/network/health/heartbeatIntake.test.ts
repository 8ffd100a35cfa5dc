import { assert, it } from "@effect/vitest"
import { Effect, Layer } from "effect"
import * as HeartbeatIntake from "../../../../src/layers/network/health/HeartbeatIntake.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

const node = Layer.merge(NodeIdentityFixed.layer({ peerId: idOf(1) }), ClusterConfig.layer({ cluster: "test" }))

it.effect("a heartbeat with any one bit flipped is rejected", () =>
  Effect.gen(function*() {
    const intake = yield* HeartbeatIntake.make
    const header = { hostless: protocolVersion, cluster: "test", from: idOf(2), to: idOf(1) } as const
    const good = HeartbeatIntake.encode({ ...header, number: 7, echo: 0, echoAgeMs: 0, passed: 0, reign: null })
    for (let bit = 0; bit < 8 * good.length; bit++) {
      intake.receive(good.map((byte, at) => at === bit >> 3 ? byte ^ (1 << bit % 8) : byte))
    }
    intake.receive(good)
    assert.strictEqual(yield* intake.rejected, 8 * good.length)
    assert.deepStrictEqual((yield* intake.take).map(({ number }) => number), [7])
  }).pipe(Effect.provide(node)))
