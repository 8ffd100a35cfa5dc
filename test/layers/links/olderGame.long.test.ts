/** Over UDP, each connection gets a port of its own, which must not make one node look like many. */
import { Context, Effect, Layer, Logger } from "effect"
import { assert, test } from "vitest"
import * as LanNode from "../../../src/layers/node/LanNode.ts"
import { PeerLinks } from "../../../src/services/PeerLinks.ts"
import { tallyAt, tallyOf } from "../../cluster/tally.ts"
import { Lan } from "../../process/nodes.ts"

test("an updated node names the address of an old one once", async () => {
  const [here, there] = [new Lan(), new Lan()]
  const warnings: Array<string> = []
  const logger = Logger.make(({ message }) =>
    String(message).startsWith("Waiting for") && warnings.push(String(message))
  )
  const peer = await Effect.gen(function*() {
    const address = there.nextAddress()
    const shared = { cluster: here.cluster, transport: "udp" } as const
    const old = yield* Layer.build(
      LanNode.headlessLayer({ ...shared, game: tallyOf(), address, discoveryPort: there.discoveryPort })
    )
    const peer = `${address}:${Context.get(old, PeerLinks).place.port}`
    yield* Layer.build(LanNode.headlessLayer({
      ...shared,
      game: tallyAt(2),
      election: "raft",
      address: here.nextAddress(),
      discoveryPort: here.discoveryPort,
      peers: [peer]
    }))
    yield* Effect.sleep(5_000)
    return peer
  }).pipe(Effect.scoped, Effect.provide(Logger.replace(Logger.defaultLogger, logger)), Effect.runPromise)
  assert.deepEqual(warnings.map((line) => /for (.*) to restart/.exec(line)![1]), [peer])
})
