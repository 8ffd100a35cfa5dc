/** A node is cut off from its leader on the way from newcomer to voter. */
import { Context, Effect } from "effect"
import { assert, describe } from "vitest"
import { Election } from "../../../../src/services/Election.ts"
import { inTime } from "./checks.ts"
import { advance, agreedHost, makeCluster, stateOf, statusOf, type TestNode } from "./cluster.ts"
import { tallyOf } from "./tally.ts"

const votersAt = (node: TestNode) =>
  Effect.map(Context.get(node.context, Election).status, ({ voters }) => voters.length)

const cutOffUnawares = Effect.gen(function*() {
  const cluster = yield* makeCluster({ election: "raft", game: tallyOf({ tickRate: 5 }) })
  const leader = yield* cluster.start(2)
  yield* advance(1_000)
  const { seed } = yield* stateOf(leader)
  const learner = yield* cluster.start(1)
  while ((yield* votersAt(leader)) < 2) yield* advance(0.5)
  yield* cluster.split([1], [2])
  assert.strictEqual(yield* votersAt(learner), 1)
  // Their link times out meanwhile.
  yield* advance(15_000)
  return { cluster, leader, learner, seed }
})

describe("a learner that is cut off just as it is promoted", () => {
  inTime("stays in its group, which resumes when they reconnect", () =>
    Effect.gen(function*() {
      const { cluster, leader, learner, seed } = yield* cutOffUnawares
      yield* cluster.lan.heal(leader.peerId, learner.peerId)
      yield* advance(8_000)
      assert.isNotNull(yield* agreedHost([leader, learner]))
      assert.strictEqual((yield* stateOf(learner)).seed, seed)
    }))

  inTime("continues without the others when a person decides to", () =>
    Effect.gen(function*() {
      const { learner } = yield* cutOffUnawares
      assert.isTrue(yield* Context.get(learner.context, Election).recover)
      yield* advance(2_000)
      assert.strictEqual(yield* agreedHost([learner]), learner.peerId)
    }))
})

describe("a newcomer whose leader falls silent before it has become a learner", () => {
  inTime("joins a group that it can reach, before the link has timed out", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ election: "raft", game: tallyOf({ tickRate: 5 }) })
      yield* cluster.start(2)
      yield* advance(1_000)
      const newcomer = yield* cluster.start(1)
      while ((yield* statusOf(newcomer)).peers.length === 0) yield* advance(0.5)
      // By now it has been welcomed, but has no log yet.
      yield* advance(6)
      yield* cluster.split([1, 3], [2])
      const other = yield* cluster.start(3)
      yield* advance(3_000)
      assert.strictEqual(yield* agreedHost([newcomer, other]), other.peerId)
    }))
})
