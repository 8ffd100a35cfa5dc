import { Effect } from "effect"
import { assert, describe } from "vitest"
import { inTime, settledOn, unbroken } from "./checks.ts"
import { advance, makeCluster, statusOf } from "./cluster.ts"

describe("a machine whose address changes", () => {
  for (const [who, n] of [["a follower's", 1], ["the host's", 3]] as const) {
    inTime(`is ${who}: the host stays, and all keep playing`, () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster()
        yield* cluster.startAll([1, 2, 3], { bots: 1 })
        yield* settledOn(cluster, 3)
        const epochs = () => Effect.forEach(cluster.live(), (node) => Effect.map(statusOf(node), ({ epoch }) => epoch))
        const before = yield* epochs()
        for (let times = 0; times < 2; times++) {
          cluster.lan.network.readdress(cluster.node(n).peerId)
          yield* advance(3_000)
          yield* settledOn(cluster, 3)
        }
        assert.deepStrictEqual(yield* epochs(), before)
        yield* unbroken(cluster.live())
      }))
  }
})
