import { Effect } from "effect"
import { assert, describe } from "vitest"
import { ofUnanswered } from "../../../../src/core/diagnosis/Advice.ts"
import { inTime, settledOn } from "./checks.ts"
import { advance, idOf, makeCluster, statusOf } from "./cluster.ts"

describe("an announced node that does not answer", () => {
  inTime("is reported with advice until it answers, unlike one that has left", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.lan.cutOneWay(idOf(1), idOf(2))
      for (const n of [1, 2]) yield* cluster.start(n)
      const unanswered = (n: number) => Effect.map(statusOf(cluster.node(n)), (status) => status.unanswered)
      yield* advance(4_000)
      assert.isEmpty(yield* unanswered(1))
      yield* advance(4_000)
      const [one, ...others] = yield* unanswered(1)
      assert.isEmpty(others)
      assert.match(
        ofUnanswered(one!),
        /^node 2 was discovered at [\d.]+ but does not answer\. Allow Node\.js through the firewall .* with --peer [\d.]+:\d+\.$/
      )
      // It has heard nobody.
      assert.isEmpty(yield* unanswered(2))
      yield* cluster.lan.heal(idOf(1), idOf(2))
      yield* advance(5_000)
      assert.isEmpty(yield* unanswered(1))
      yield* settledOn(cluster, 2)
      yield* cluster.kill(cluster.node(2))
      for (let i = 0; i < 12; i++) {
        yield* advance(1_000)
        assert.isEmpty(yield* unanswered(1))
      }
    }))
})
