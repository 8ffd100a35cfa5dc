/** Tests shared by the real link transports: addresses and handles. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { linkedTo, World } from "../../../../src/tools/transportkit/LinkNodes.ts"
import type { WiringOf } from "./linkNodes.ts"

const handles = () => process.getActiveResourcesInfo().filter((name) => /TCP|Pipe|UDP/.test(name)).length

/** One turn of the event loop. */
export const turn = Effect.async<void>((resume) => void setImmediate(() => resume(Effect.void)))

/** `network` is the first three octets of the addresses, within 127.0.0.0/8. */
export const describeLinksOf = (wiring: WiringOf, network: string): void => {
  describe("an address", () => {
    it.scopedLive("that is not this machine's gives a clear error", () =>
      Effect.gen(function*() {
        const error = yield* Effect.flip(new World(wiring(() => ({ address: "203.0.113.7", port: 0 }))).node({ n: 1 }))
        assert.strictEqual(error.reason, "address")
        assert.include(error.detail, "203.0.113.7")
        assert.include(error.detail, "127.0.0.1")
      }))

    it.scopedLive("that a node is bound to is also its source address", () =>
      Effect.gen(function*() {
        const world = new World(wiring(({ n }) => ({ address: `${network}.${n}`, port: 0 })))
        const [a, b] = [yield* world.node({ n: 1 }), yield* world.node({ n: 2 })]
        yield* linkedTo(a, 2)
        yield* linkedTo(b, 1)
        assert.deepStrictEqual((yield* b.links.peers).map(({ address }) => address), [`${network}.1`])
      }))
  })

  it.scopedLive("closed links leave no handles", () =>
    Effect.gen(function*() {
      const before = handles()
      const world = new World(wiring(() => ({ address: `${network}.9`, port: 0 })))
      for (let round = 0; round < 3; round++) {
        const nodes = yield* Effect.forEach([1, 2, 3, 4], (n) => world.node({ n }))
        yield* linkedTo(nodes[0]!, 2, 3, 4)
        yield* Effect.forEach(nodes, (node) => node.stop, { concurrency: "unbounded" })
      }
      // A closed handle disappears from the list within a few event loop turns.
      yield* Effect.iterate(0, {
        while: (turns) => handles() > before && turns < 100,
        body: (turns) => Effect.as(turn, turns + 1)
      })
      assert.isAtMost(handles(), before)
    }))
}
