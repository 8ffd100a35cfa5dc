/** Nodes stall, stop or die while an update or its undo waits for the newest log. */
import { Effect } from "effect"
import { assert, describe } from "vitest"
import { advance } from "./cluster.ts"
import { continues, faulty, orders, rollOut, test, v1, v2 } from "./updatedMachines.ts"

describe.each(["bully", "quorum", "raft"] as const)("an update with %s", (mode) => {
  for (const [how, attempt] of [["stop", faulty], ["kill", v2]] as const) {
    test(`is undone from the newest log, despite a ${how} during the wait`, mode, function*(all) {
      const [first, ...others] = all
      const newest = yield* rollOut(all, attempt)
      for (const { stop } of all.toReversed()) yield* Effect.zipRight(stop, advance(3_000))
      for (const _ of [1, 2, 3]) {
        yield* Effect.all([first[how], first.start(v1), advance(15_000)])
        assert.match((yield* first.status).waitsFor, /node 2, node 3 to restart with this version/)
      }
      for (const { start } of others) yield* Effect.zipRight(start(v1), advance(6_000))
      yield* continues(all, newest, 0)
      // The next restart is an ordinary one.
      for (const { stop } of all.toReversed()) yield* Effect.zipRight(stop, advance(3_000))
      yield* Effect.zipRight(first.start(v1), advance(5_000))
      assert.equal((yield* first.status).role, "host")
    })
  }

  for (const isUndo of [false, true]) {
    for (
      const [how, order] of [["falls silent", orders[0]], ["falls silent", orders[5]], ["dies", orders[1]]] as const
    ) {
      const name = `${
        isUndo ? "is undone" : "continues"
      } from the newest log if its node ${how} after linking (${order})`
      test(name, mode, function*(all, _, lan) {
        const [first, second, last] = order.map((at) => all[at]) as typeof all
        const game = isUndo ? v1 : v2
        yield* rollOut([first, second], v2)
        const newest = yield* last.stop
        if (isUndo) {
          yield* Effect.zipRight(last.start(v2), advance(6_000))
          for (const { stop } of [last, second, first]) yield* Effect.zipRight(stop, advance(1_000))
          for (const { start } of [first, second]) yield* Effect.zipRight(start(v1), advance(3_000))
        }
        yield* Effect.zipRight(last.start(game), advance(100))
        assert.lengthOf((yield* first.status).peers, 2)
        yield* how === "dies" ? last.kill : lan.detach(last.peerId)
        yield* advance(8_000)
        yield* how === "dies" ? last.start(game) : lan.attach(last.peerId)
        yield* advance(8_000)
        yield* continues(all, newest, isUndo ? 0 : 1)
      })
    }
  }
})
