import { assert, describe, it } from "vitest"
import * as Changes from "../../src/core/election/group/Changes.ts"
import * as Listed from "../../src/core/election/group/Listed.ts"
import { verdict } from "../../src/core/election/group/Meeting.ts"
import * as Roster from "../../src/core/election/group/Roster.ts"
import type { PeerId } from "../../src/protocol/Ids.ts"

const [a, b, c] = [..."abc"] as [PeerId, PeerId, PeerId]
const entry = (given: string, peerId: PeerId | null = null, address: string | null = given) => ({
  given,
  address,
  peerId
})

describe("the count of listed peers", () => {
  it.each([
    ["is complete without peers", [], {}, 0, []],
    ["recognises the server itself", [entry("1", a)], {}, 0, []],
    ["includes a name that does not resolve", [entry("db", null, null)], {}, 1, ["db"]],
    ["ignores a server that is not listed", [entry("2")], { c: "3" }, 1, ["2"]],
    ["recognises a peer that cannot be dialled", [entry("2"), entry("3")], { b: "2" }, 0, ["3"]],
    ["counts a server with two names once", [entry("2", b), entry("two", b), entry("3"), entry("4")], { b: "2" }, 1, [
      "3",
      "4"
    ]],
    ["counts each address of a name", [..."2345"].map((at) => entry("pool", null, at)), { b: "2" }, 1, ["pool"]],
    ["gives a server only one of a machine's ports", [..."123"].map((port) => entry(port, null, "m")), { b: "m" }, 1, [
      "2",
      "3"
    ]]
  ])(
    "%s",
    (_, entries, nodes, lacking, absent) =>
      assert.deepEqual(Listed.count(a, entries, new Map(Object.entries(nodes)) as never), { lacking, absent })
  )
})

it("a group yields only if it is known to have less to lose", () => {
  const phases = ["founding", "unplayed", "played", "unknown"] as const
  assert.deepEqual(phases.map((mine) => phases.map((theirs) => verdict(mine, theirs)).join(" ")), [
    "weigh yield yield stay",
    "stay weigh yield stay",
    ...Array(2).fill("stay stay stay stay")
  ])
})

it("a tab that leaves is removed, but never at the cost of a server's vote", () => {
  const next = (absences: Record<string, Changes.Absence["how"]>) =>
    Changes.next({
      self: a,
      voters: [a, b, c],
      learners: [],
      asks: new Map(),
      absences: new Map(Object.entries(absences).map(([id, how]) => [id as PeerId, { how, forMs: 60_000 }])),
      hasCaughtUp: () => true
    }, 10_000)
  assert.deepEqual(next({ c: "leaving" }), { _tag: "change", change: { _tag: "remove", node: c } })
  assert.isNull(next({ b: "kept", c: "leaving" }))
})

it("a successor is not promoted while the lost voter cannot be removed", () => {
  const by = "d" as PeerId
  const next = (...absent: Array<PeerId>) =>
    Changes.next({
      self: a,
      voters: [a, b, c],
      learners: [by],
      asks: new Map([[by, { stage: "learner" }]]),
      absences: new Map(absent.map((id) => [id, { how: "kept", forMs: 0 }])),
      roster: { ...Roster.empty, replacing: { voter: b, by } },
      hasCaughtUp: () => true
    }, 10_000)
  assert.deepEqual([next(b), next(b, c)], [{ _tag: "change", change: { _tag: "remove", node: b } }, null])
})

it("a name that two servers share is refused", () =>
  assert.equal(
    Roster.find([a, b].map((id) => ({ id, name: "box", address: null })), "box"),
    `"box" matches several servers: box (a), box (b). Give an id instead.`
  ))
