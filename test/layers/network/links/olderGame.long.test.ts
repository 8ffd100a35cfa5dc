/** Over UDP, each connection gets a port of its own, which must not make one node look like many. */
import { Context, Effect, Layer, Logger, LogLevel } from "effect"
import { assert, test } from "vitest"
import * as LanNode from "../../../../src/layers/node/LanNode.ts"
import { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { Lan } from "../../../journeys/process/nodes.ts"
import { tallyAt, tallyOf } from "../../node/mesh/tally.ts"

test("an updated node names an old one once", async () => {
  const [here, there] = [new Lan(), new Lan()]
  await Effect.gen(function*() {
    const address = there.nextAddress()
    const shared = { cluster: here.cluster, transport: "udp" } as const
    const old = yield* Layer.build(
      LanNode.headlessLayer({ ...shared, game: tallyOf(), address, discoveryPort: there.discoveryPort })
    )
    const peer = `${address}:${Context.get(old, PeerLinks).place.port}`
    yield* Effect.sleep(2_000)
    const updated = yield* Layer.build(LanNode.headlessLayer({
      ...shared,
      game: tallyAt(2),
      address: here.nextAddress(),
      discoveryPort: here.discoveryPort,
      peers: [peer]
    }))
    yield* Effect.sleep(5_000)
    const { name } = yield* Context.get(old, NodeStatus).status
    const { waitsFor } = yield* Context.get(updated, NodeStatus).status
    assert.equal(waitsFor, `${name} to restart with this version`)
  }).pipe(Effect.scoped, Logger.withMinimumLogLevel(LogLevel.Error), Effect.runPromise)
})
