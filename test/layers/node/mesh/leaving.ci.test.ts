/** With a quorum, nodes can shut down one after another, and the rest keep playing down to the last one. */
import { Effect } from "effect"
import { assert, describe } from "vitest"
import * as Random from "../../../../src/core/data/Random.ts"
import { soaked } from "../../../setup/soak.ts"
import { inTime } from "./checks.ts"
import { advance, type Cluster, makeCluster, statusOf } from "./cluster.ts"

const groups = {
  "by Raft": { election: "raft" },
  "with a quorum": { settings: { quorum: true } }
} as const

const untilHosted = Effect.fnUntraced(function*(cluster: Cluster, what: string) {
  for (let waited = 0; waited < 8_000; waited += 5) {
    if (cluster.live().some(({ standings }) => standings.at(-1)!.role === "host")) return
    yield* advance(5)
  }
  const { epoch, waitsFor } = yield* statusOf(cluster.live()[0]!)
  assert.fail(`nobody hosts after ${what}: in reign ${epoch}, ${waitsFor} is waited for`)
})

describe("a clean shutdown lets the other nodes continue", () => {
  for (const [name, group] of Object.entries(groups)) {
    inTime(`${name}: two of three shut down at the same time`, () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster(group)
        yield* cluster.startAll([1, 2, 3], { bots: 1 })
        const leavers = [1, 3].map(cluster.node)
        yield* Effect.forEach(leavers, cluster.quit, { concurrency: "unbounded" })
        yield* advance(1_000)
        yield* untilHosted(cluster, "two have ended")
        const { clock } = cluster.node(2).views.at(-1)!.view
        yield* advance(500)
        assert.isAbove(cluster.node(2).views.at(-1)!.view.clock, clock)
      }))

    for (const seed of soaked([3, 6], Array.from({ length: 100 }, (_, i) => i))) {
      inTime(`${name}: one after another while others are paused, seed ${seed}`, () =>
        Effect.gen(function*() {
          const random = Random.source(seed)
          const below = (n: number): number => Math.floor(random() * n)
          const cluster = yield* makeCluster({ ...group, latencyMs: [0.2, 3, 20][below(3)]! })
          yield* cluster.startAll([1, 2, 3], { bots: 1 })
          while (cluster.live().length > 1) {
            const nodes = [...cluster.live()]
            const [leaver] = nodes.splice(below(nodes.length), 1)
            const frozen = nodes[below(nodes.length)]!
            yield* cluster.freeze(frozen)
            yield* advance(below(200))
            const quitting = yield* Effect.fork(cluster.quit(leaver!))
            yield* advance(below(400))
            yield* cluster.thaw(frozen)
            yield* quitting.await
            yield* untilHosted(cluster, `node ${leaver!.n} has ended, and ${frozen.n} had stood still`)
            yield* advance(below(500))
          }
        }))
    }
  }
})
