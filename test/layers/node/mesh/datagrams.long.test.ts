/** Networks that pass streams but block datagrams, between some nodes and in some directions. */
import { Effect } from "effect"
import { assert, describe } from "vitest"
import { inTime, settledOn, unbroken } from "./checks.ts"
import { advance, idOf, makeCluster, statusOf } from "./cluster.ts"

describe("no host is deposed when datagrams are blocked but links work", () => {
  const ways = {
    "from the host to one": [[3, 1]],
    "from one to the host": [[1, 3]],
    "from the host to all": [[3, 1], [3, 2]],
    "between any two": [[1, 2], [1, 3], [2, 1], [2, 3], [3, 1], [3, 2]]
  } as const
  for (const [name, blocked] of Object.entries(ways)) {
    for (const latencyMs of [1, 40]) {
      const define = blocked.length > 1 && latencyMs === 40 ? inTime : inTime
      define(`${name}, ${latencyMs} ms apart`, () =>
        Effect.gen(function*() {
          const cluster = yield* makeCluster({ latencyMs })
          yield* cluster.startAll([1, 2, 3], { bots: 1 })
          const { epoch } = yield* statusOf(cluster.node(3))
          for (const [from, to] of blocked) cluster.lan.network.block(idOf(from), idOf(to), 20_000)
          yield* advance(30_000)
          yield* settledOn(cluster, 3)
          for (const node of cluster.live()) assert.strictEqual((yield* statusOf(node)).epoch, epoch, `node ${node.n}`)
          yield* unbroken(cluster.live())
        }))
    }
  }
})
