/** The node with the newest log fails while the first host after an update is reading the logs. */
import { Effect } from "effect"
import { assert, describe } from "vitest"
import { contains } from "../../../../src/core/room/Room.ts"
import type { RoomId } from "../../../../src/protocol/Ids.ts"
import { advance } from "./cluster.ts"
import { continues, rollOut, test, v2 } from "./updatedMachines.ts"

const warningsOf = (machines: ReadonlyArray<{ warnings: Array<string> }>) =>
  machines.flatMap(({ warnings }) => warnings).join("\n")

describe("the first sync after an update", () => {
  for (const how of ["stop", "kill", "silence"] as const) {
    // A message takes 2 ms, so the answer is under way at 0 ms, and the requests for the rooms at 2 and 6 ms.
    for (const afterMs of [0, 2, 6]) {
      test(`survives a ${how} ${afterMs} ms after the newest node has answered`, "bully", function*(all, _, lan) {
        const [[last, ...others], side] = [all, "side" as RoomId]
        yield* last.play(side)
        for (const { stop } of others) yield* Effect.zipRight(stop, advance(1_000))
        const [beside, newest] = [(yield* last.stateOf(side))!, yield* last.stop]
        for (const { start } of others) yield* Effect.zipRight(start(v2), advance(4_000))
        yield* last.start(v2)
        while ((yield* last.status).host === null) yield* advance(1)
        yield* advance(afterMs)
        yield* how === "silence" ? lan.detach(last.peerId) : last[how]
        yield* advance(12_000)
        yield* how === "silence" ? lan.attach(last.peerId) : last.start(v2)
        yield* advance(8_000)
        yield* continues(all, newest)
        assert.isTrue(contains((yield* others[0].stateOf(side))!, beside))
      })
    }
  }

  test("waits a minute for an old node behind a cut, and then warns", "bully", function*([last, ...others], _, lan) {
    yield* rollOut(others, v2)
    yield* Effect.all([lan.detach(last.peerId), advance(55_000)])
    const waits = Effect.map(
      Effect.all(others.map(({ status }) => status)),
      (all) => all.map(({ waitsFor }) => waitsFor)
    )
    for (const text of yield* waits) assert.equal(text, "node 1 to restart with this version")
    yield* advance(10_000)
    assert.deepEqual(yield* waits, [null, null])
    assert.notMatch(warningsOf(others), /MTU/)
    assert.match(warningsOf(others), /continues without the log of node 1\./)
  })

  test("does not warn once it has read every log", "bully", function*(all) {
    yield* continues(all, yield* rollOut(all, v2))
    assert.notMatch(warningsOf(all), /continues without/)
  })
})
