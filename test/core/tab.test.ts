import { assert, describe, it } from "vitest"
import { type Candidate, successorOf } from "../../src/core/tab/HostChoice.ts"
import { connectMs, type Facts, searchMs, stageOf } from "../../src/core/tab/Joining.ts"
import { peerIdOf } from "../../src/layers/node/virtual/VirtualNode.ts"

describe("the stage of joining", () => {
  const none: Facts = {
    relays: [],
    heard: 0,
    failed: 0,
    linked: 0,
    hasHost: false,
    majority: null,
    diagnoses: [],
    routes: null
  }
  const majority = { open: 1, needed: 2, of: 3 }
  it.each<[Partial<Facts>, string]>([
    [{}, "searching nobody nobody"],
    [{ relays: [{ state: "connecting" }, { state: "failed" }] }, "contacting no-relay no-relay"],
    [{ relays: [{ state: "connected" }, { state: "failed" }] }, "searching nobody nobody"],
    [{ heard: 1 }, "connecting connecting unreachable"],
    [{ heard: 1, failed: 1 }, "connecting unreachable unreachable"],
    [{ heard: 1, diagnoses: [{ code: "no-stun", causes: [], peer: "Bo" }] }, "unreachable unreachable unreachable"],
    [{ heard: 1, linked: 1 }, "syncing nobody nobody"],
    [{ heard: 2, linked: 1, failed: 1 }, "connecting unreachable unreachable"],
    [{ majority }, "searching no-majority no-majority"],
    [{ relays: [{ state: "failed" }], hasHost: true }, "playing playing playing"]
  ])("with %j is, over time: %s", (facts, stages) => {
    assert.equal([0, searchMs, connectMs].map((ms) => stageOf({ ...none, ...facts }, ms)).join(" "), stages)
  })

  it("gives a newcomer its time, however long the tab has waited", () => {
    const stages = [0, searchMs, connectMs].map((ms) => stageOf({ ...none, heard: 1 }, 60_000 + ms, ms))
    assert.deepEqual(stages, ["nobody", "connecting", "unreachable"])
  })
})

describe("a hosting tab", () => {
  const node = (rank: number, tab: Candidate["tab"], isOverloaded = false) => ({
    peerId: peerIdOf(rank),
    tab,
    isOverloaded
  })
  const [process, visible, hidden, suspending] = [
    node(1, null),
    node(2, "visible"),
    node(3, "hidden"),
    node(4, "suspending")
  ]

  it("stays while it is fit, even if a better node has joined", () => {
    for (const host of [visible, hidden]) assert.isNull(successorOf(host, [process], false))
  })

  it("prefers a process, then a visible tab, then a hidden one", () => {
    const all = [process, visible, hidden, suspending]
    for (const host of [node(9, "suspending"), node(9, "visible", true)]) {
      const chosen = all.map((_, from) => successorOf(host, all.slice(from), false))
      assert.deepEqual(chosen, [process.peerId, visible.peerId, hidden.peerId, null])
    }
  })

  it("passes over an overloaded process", () => {
    assert.equal(successorOf(suspending, [node(1, null, true), hidden], false), hidden.peerId)
  })

  it("passes on a won election only to a better node", () => {
    assert.equal(successorOf(visible, [hidden, process], true), process.peerId)
    assert.isNull(successorOf(visible, [node(9, "visible")], true))
  })
})
