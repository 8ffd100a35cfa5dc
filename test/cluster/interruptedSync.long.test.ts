/** The node with the newest log fails while the first host after an update is reading the logs. */
import { Effect } from "effect"
import { assert, describe } from "vitest"
import { contains } from "../../src/core/Room.ts"
import type { RoomId } from "../../src/protocol/Ids.ts"
import { advance } from "./cluster.ts"
import { continues, orders, rollOut, test, v1, v2 } from "./updatedMachines.ts"

const warningsOf = (machines: ReadonlyArray<{ warnings: Array<string> }>) =>
  machines.flatMap(({ warnings }) => warnings).join("\n")

describe("the first sync after an update", () => {
  for (const how of ["stop", "kill", "silence"] as const) {
    // A message takes 1 ms, so the answer is under way at 0 ms, and the request for the room at 1 ms.
    for (const afterMs of [0, 1]) {
      test(`survives a ${how} ${afterMs} ms after the newest node has answered`, "bully", function*(all, _, lan) {
        const [first, second, last] = orders[5].map((at) => all[at]) as typeof all
        yield* rollOut([first, second], v2)
        const newest = yield* last.stop
        yield* last.start(v2)
        while ((yield* last.status).host === null) yield* advance(1)
        yield* advance(afterMs)
        yield* how === "silence" ? lan.detach(last.peerId) : last[how]
        yield* advance(12_000)
        yield* how === "silence" ? lan.attach(last.peerId) : last.start(v2)
        yield* advance(8_000)
        yield* continues(all, newest)
      })
    }
  }

  test(
    "waits for the second room, even if the host that read the first is replaced",
    "bully",
    function*(all, spare, lan) {
      const [[last, ...others], host, side] = [all, spare(), "side" as RoomId]
      yield* Effect.all([host.start(v1), last.play(side), advance(3_000), rollOut([host, ...others], v2)])
      const [newest, main] = [(yield* last.stateOf(side))!, (yield* last.stop)!]
      yield* last.start(v2)
      while ((yield* host.state)!.seq < main.seq) yield* advance(1)
      assert.isBelow((yield* host.stateOf(side))!.seq, newest.seq)
      yield* Effect.all([last.kill, advance(500), lan.detach(host.peerId), advance(2_000), lan.attach(host.peerId)])
      yield* Effect.all([advance(8_000), last.start(v2), advance(8_000)])
      assert.isTrue(contains((yield* host.stateOf(side))!, newest))
      yield* continues([...all, host], main)
    }
  )

  test("waits for a node that only its first host has met", "bully", function*(all) {
    const [last, late, host] = all
    yield* Effect.all([late.stop, advance(3_000), rollOut([host], v2)])
    const newest = yield* last.stop
    yield* Effect.all([late.start(v2), advance(2_000), late.kill, last.start(v2), advance(100), last.kill])
    yield* Effect.all([late.start(v2), advance(3_000)])
    assert.equal((yield* late.status).host, host.peerId)
    yield* Effect.all([host.stop, advance(3_000), host.start(v2), advance(8_000)])
    for (const { status } of [late, host]) assert.match((yield* status).waitsFor ?? "", /\bnode 1\b/)
    yield* Effect.all([last.start(v2), advance(8_000)])
    yield* continues(all, newest)
  })

  test("names the node that it waits for, and warns when it gives up", "bully", function*([last, ...others], _, lan) {
    yield* rollOut(others, v2)
    yield* Effect.all([last.stop, last.start(v2), advance(100), lan.detach(last.peerId), advance(20_000)])
    const statuses = Effect.all(others.map(({ status }) => status))
    assert.deepEqual((yield* statuses).map(({ waitsFor }) => waitsFor), ["the log of node 1", "the log of node 1"])
    assert.sameMembers((yield* statuses).map(({ role }) => role), ["host", "peer"])
    yield* advance(45_000)
    assert.deepEqual((yield* statuses).map(({ waitsFor }) => waitsFor), [null, null])
    assert.notMatch(warningsOf(others), /MTU/)
    assert.match(warningsOf(others), /continues without the log of node 1, after/)
  })

  test("warns when it continues without a node that has not restarted", "bully", function*([absent, ...others]) {
    yield* rollOut(others, v2)
    yield* Effect.zipRight(absent.stop, advance(65_000))
    assert.match(warningsOf(others), /continues without the log of node 1, after/)
  })

  test("does not warn once it has read every log", "bully", function*(all) {
    yield* continues(all, yield* rollOut(all, v2))
    assert.notMatch(warningsOf(all), /continues without/)
  })
})
