/** Messages that no correct peer could send are rejected and change nothing. */
import { assert, describe, it } from "vitest"
import { initial } from "../../../src/core/raft/Configuration.ts"
import type { Entry } from "../../../src/core/raft/Entry.ts"
import type { Message } from "../../../src/core/raft/Message.ts"
import { a, b, bytes, c, Cluster, type Node } from "./Cluster.ts"

const entry = (index: number, term: number): Entry => ({ _tag: "command", index, term, data: bytes("z") })

const stateOf = ({ raft }: Node) => ({
  role: raft.role,
  term: raft.term,
  leader: raft.leader,
  commit: raft.commit,
  lastIndex: raft.lastIndex,
  followers: structuredClone(raft.followers)
})

const started = () => {
  const cluster = new Cluster([a, b, c])
  const leader = cluster.elect(a)
  leader.propose("x", "y")
  cluster.round(4)
  return { cluster, leader, term: leader.raft.term }
}

describe("a leader rejects", () => {
  const forged: Record<string, (term: number, lastIndex: number) => Message> = {
    "a heartbeat of the term that it leads": (term) => ({ _tag: "heartbeat", term, commit: 0, round: 0 }),
    "entries of that term": (term, lastIndex) => ({
      _tag: "append",
      term,
      prevIndex: lastIndex,
      prevTerm: term,
      entries: [entry(lastIndex + 1, term)],
      commit: 0
    }),
    "a snapshot of that term": (term, lastIndex) => ({
      _tag: "snapshot",
      term,
      snapshot: { index: lastIndex + 9, term, configuration: initial([b]), data: bytes("") }
    }),
    "to be told to ask for votes by another leader": (term) => ({ _tag: "time-out-now", term }),
    "answers to reads, which it gives itself": (term) => ({ _tag: "read-answer", term, id: 1, index: 1 }),
    "that somebody has more of its log than there is": (term, lastIndex) => ({
      _tag: "append-accepted",
      term,
      match: lastIndex + 1
    }),
    "a confirmation of what it has not asked yet": (term) => ({ _tag: "heartbeat-answer", term, round: 99 })
  }
  for (const [what, message] of Object.entries(forged)) {
    it(what, () => {
      const { leader, term } = started()
      const before = stateOf(leader)
      assert.isString(leader.raft.receive(b, message(term, leader.raft.lastIndex)))
      leader.settle()
      assert.deepEqual(stateOf(leader), before)
    })
  }
})

describe("any node rejects", () => {
  const forged: Record<string, (term: number, lastIndex: number) => Message> = {
    "entries of a later term than their message": (term, lastIndex) => ({
      _tag: "append",
      term,
      prevIndex: lastIndex,
      prevTerm: term,
      entries: [entry(lastIndex + 1, term + 1)],
      commit: 0
    }),
    "entries whose terms fall": (term, lastIndex) => ({
      _tag: "append",
      term: term + 1,
      prevIndex: lastIndex,
      prevTerm: term,
      entries: [entry(lastIndex + 1, term + 1), entry(lastIndex + 2, term)],
      commit: 0
    }),
    "a configuration that nobody could ever change": (term, lastIndex) => ({
      _tag: "append",
      term,
      prevIndex: lastIndex,
      prevTerm: term,
      entries: [{ _tag: "configuration", index: lastIndex + 1, term, configuration: initial([]) }],
      commit: 0
    }),
    "a snapshot of a later term than its message": (term, lastIndex) => ({
      _tag: "snapshot",
      term,
      snapshot: { index: lastIndex + 9, term: term + 1, configuration: initial([a, b, c]), data: bytes("") }
    })
  }
  for (const [what, message] of Object.entries(forged)) {
    it(what, () => {
      const { cluster, leader, term } = started()
      const follower = cluster.node(c)
      for (const node of [leader, follower]) {
        const before = stateOf(node)
        assert.isString(node.raft.receive(b, message(term, node.raft.lastIndex)))
        node.settle()
        assert.deepEqual(stateOf(node), before)
      }
    })
  }
})
