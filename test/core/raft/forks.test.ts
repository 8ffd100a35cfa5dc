/** Logs that Raft alone cannot reconcile, because a node has forgotten a vote or an entry. */
import { assert, describe, it } from "vitest"
import { initial } from "../../../src/core/raft/Configuration.ts"
import { fresh, type Stored } from "../../../src/core/raft/Entry.ts"
import { a, b, bytes, c, Cluster } from "./Cluster.ts"

/** Each entry is a term and a letter, such as "2x". */
const stored = (log: string, commit: number): Stored => {
  const entries = log.split(" ").map((entry, at) =>
    ({ _tag: "command", index: at + 1, term: parseInt(entry), data: bytes(entry) }) as const
  )
  return { ...fresh(initial([a, b, c])), entries, hardState: { term: entries.at(-1)!.term, vote: null, commit } }
}

/** A and B have the leader's log. Returns C, and what it has reported about A. */
const meet = (leader: string, follower: string, commit: number) => {
  const cluster = new Cluster([a, b, c])
  for (const id of [a, b]) cluster.seat(id, stored(leader, 1))
  const node = cluster.seat(c, stored(follower, commit))
  const reports: Array<string> = []
  cluster.node(a).raft.campaign()
  cluster.node(a).settle()
  cluster.round(8, ({ from, message, to }) => {
    if (to !== c) return false
    const report = node.raft.receive(from, message)
    if (report !== null) reports.push(report)
    node.settle()
    return true
  })
  return { node, reports }
}

describe("a follower reports a fork once, and applies nothing of the leader's,", () => {
  const cases = {
    "if its last committed entry has another term": ["1x 3y 3z", "1x 2q", 2],
    "if it has committed more than the leader's log holds": ["1x 3y", "1x 2q 2r 2s 2t", 5],
    "if two leaders of one term wrote different entries": ["1x 2y 2z", "1x 2q", 2],
    "if those entries are the last of both logs": ["1x 2y", "1x 2q", 2]
  } as const
  for (const [name, [leader, follower, commit]] of Object.entries(cases)) {
    it(name, () => {
      const { node, reports } = meet(leader, follower, commit)
      assert.isTrue(node.raft.hasForked)
      assert.lengthOf(reports, 1)
      assert.match(reports[0]!, /copied or restored/)
      assert.deepEqual(node.applied, follower.split(" "))
    })
  }
})

it("an uncommitted entry of another term is replaced, and is no fork", () => {
  const { node, reports } = meet("1x 3y", "1x 2q 2r", 1)
  assert.deepEqual([node.raft.hasForked, reports, node.applied], [false, [], ["1x", "3y"]])
})

it("a fork within the leader's own term starts a new term, so that only one of the logs is given up", () => {
  const { raft } = new Cluster([a, b, c]).seat(c, stored("1x 2q", 2))
  const { entries } = stored("1x 2y", 2)
  raft.receive(a, { _tag: "append", term: 2, prevIndex: 0, prevTerm: 0, entries, commit: 2 })
  assert.deepEqual([raft.hasForked, raft.term], [false, 3])
})

it("a follower that has lost entries which it had acknowledged gets them again", () => {
  const cluster = new Cluster([a, b, c])
  const leader = cluster.elect(a)
  const backup = structuredClone(cluster.node(c).disk.stored)
  leader.propose("x", "y")
  cluster.round(4)
  const restored = cluster.seat(c, backup)
  leader.propose("z")
  cluster.round(4)
  assert.deepEqual(restored.applied, ["x", "y", "z"])
})
