import { Effect, Option } from "effect"
import assert from "node:assert/strict"
import { describe, test } from "vitest"
import { MessageRing } from "../../src/core/diagnosis/trace/MessageRing.ts"
import * as Against from "../../src/programs/measure/bench/Against.ts"
import * as Timeline from "../../src/programs/measure/bench/failover/Timeline.ts"
import { PeerId } from "../../src/protocol/Ids.ts"
import type { NodeRecord, Note } from "../../src/protocol/Trace.ts"

const idOf = (rank: number) => PeerId.make(`0000000${rank}-0000-0000-0000-000000000000`)
const [oldHost, newHost, follower] = [idOf(3), idOf(2), idOf(1)]

type Message = readonly [
  atMs: number,
  direction: "sent" | "received",
  number: number,
  conversation: string,
  tag: string
]

const recordOf = (peerId: PeerId, peer: PeerId, messages: Array<Message>, notes: Array<Partial<Note>>): NodeRecord => {
  const ring = new MessageRing()
  for (const [atMs, direction, number, conversation, _tag] of messages) {
    ring.add(atMs, direction === "sent", peer, number, conversation, { _tag })
  }
  const whole = notes.map((note): Note => ({ atMs: 0, kind: "state", label: "", detail: "", ...note }))
  return { peerId, fromMs: 0, toMs: 200, notes: whole, ...ring.since(0, new Map()) }
}

describe("the timeline of a failover", () => {
  const records = [
    recordOf(
      newHost,
      follower,
      [
        [113, "received", 7, "progress", "sync-answer"],
        [114, "sent", 1, "replication", "events"],
        [118, "sent", 2, "replication", "packed"],
        [135, "sent", 3, "replication", "packed"]
      ],
      [{ atMs: 50, role: "host" }, { atMs: 104, about: oldHost }, { atMs: 110, role: "host" }]
    ),
    recordOf(
      follower,
      newHost,
      [
        [115, "received", 1, "replication", "events"],
        [119, "received", 2, "replication", "packed"],
        [136, "received", 3, "replication", "packed"]
      ],
      [{ atMs: 60, label: "first tick" }, { atMs: 120, label: "first tick" }]
    )
  ]
  const failover = { failedAtMs: 100, failoverMs: 27, follower, newHost, oldHost }

  test("splits the failover time into phases, and ignores earlier failovers", () => {
    const phases = { before: 7, noticing: 4, electing: 6, syncing: 3, firstTick: 5, delivery: 2 }
    assert.deepEqual(Timeline.of(records, failover), phases)
  })

  test("has no negative phase if the old host sent events after the signal", () => {
    const phases = { before: 0, noticing: 0, electing: 5, syncing: 3, firstTick: 5, delivery: 2 }
    assert.deepEqual(Timeline.of(records, { ...failover, failoverMs: 15 }), phases)
  })

  test("is unknown without the new host's trace", () => assert.equal(Timeline.of(records.slice(1), failover), null))
})

describe("comparing builds", () => {
  test("interleaves them as A B B A", () => {
    let order = 0
    const builds = ["A", "B"].map((name) => ({ name, program: "" }))
    const turns = Effect.runSync(Against.interleave(builds, 3, () => Effect.sync(() => order++)))
    assert.deepEqual(turns, [[0, 3, 4], [1, 2, 5]])
  })

  test("gives the ratio between them, and between the odd and even turns of each", () => {
    const { noise, ratio } = Against.compare("B", [[9], [10], [9]], [[36], [18], [36]])
    assert.deepEqual([ratio.p50, noise.own.p50, noise.other.p50], [0.25, 0.9, 2])
    assert.equal(Against.compare("B", [[9]], [[36]]).noise.own.p50, null)
  })

  test.each([
    ["docs", /docs is not a built checkout of hostless/],
    ["no-such-commit", /"no-such-commit" is neither|There is no folder no-such-commit/]
  ])("refuses %s", async (ref, message) => {
    assert.match((await Effect.runPromise(Effect.flip(Against.builds(Option.some(ref))))).detail, message)
  })
})
