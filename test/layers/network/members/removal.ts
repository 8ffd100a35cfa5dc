/** Locking a private cluster and removing its nodes. Each scenario throws if a promise is broken. */
import { Effect } from "effect"
import { strict as assert } from "node:assert"
import { succeedAfterMs } from "../../../../src/core/network/KnownMembers.ts"
import { Raftian } from "../../../../src/showcase/games/raftian/Raftian.ts"
import { advance, agreedHost, idOf, lostOf, setbacks, stateOf, statusOf } from "../../node/mesh/cluster.ts"
import { privateCluster } from "./nodes.ts"

export const removal = {
  "a removed node stays out, also with a fresh key and after the host is killed": Effect.gen(function*() {
    const cluster = yield* privateCluster([1, 2, 3, 4])
    const { epoch } = yield* statusOf(cluster.node(1))
    // Node 2 ignores its removal and keeps running.
    yield* cluster.at(1).remove("node 2")
    assert.equal(yield* cluster.exclusion(2), "removed")
    yield* advance(1_000)
    assert.deepEqual(yield* cluster.linked(2), [], "the removed node has links")
    for (const n of [1, 3, 4]) {
      assert.equal((yield* statusOf(cluster.node(n))).epoch, epoch)
      assert.deepEqual([setbacks(cluster.node(n).views), lostOf(cluster.node(n))], [[], []])
    }
    for (const n of [2, 4]) yield* cluster.kill(cluster.node(n))
    yield* cluster.start(5)
    yield* advance(2_500)
    assert.deepEqual(yield* cluster.linked(5), [], "a fresh key has links")
    assert.deepEqual([yield* cluster.linked(3), yield* cluster.exclusion(5)], [[1], "locked"])
    assert.equal(yield* agreedHost([cluster.node(1), cluster.node(3)]), idOf(3))
  }),

  "unlocking admits new keys, but not a removed one": Effect.gen(function*() {
    const cluster = yield* privateCluster([1, 2, 3])
    yield* cluster.at(1).remove(idOf(2).slice(0, 8))
    yield* cluster.kill(cluster.node(2))
    yield* cluster.at(1).unlock
    yield* cluster.start(4)
    yield* cluster.start(2)
    yield* advance(3_000)
    assert.deepEqual(yield* cluster.linked(2), [], "the removed node has links")
    assert.deepEqual(yield* cluster.linked(4), [1, 3])
    assert.equal(yield* cluster.exclusion(2), "removed")
  }),

  "a lock survives a restart of every node": Effect.gen(function*() {
    const cluster = yield* privateCluster([1, 2])
    yield* cluster.at(1).lock
    for (const n of [1, 2]) yield* cluster.kill(cluster.node(n))
    yield* cluster.start(3)
    yield* cluster.start(2)
    assert.deepEqual(yield* cluster.linked(3), [], "a fresh key has links")
    assert.equal(yield* cluster.moderator(2), "node 1")
    yield* cluster.start(1)
    assert.deepEqual(yield* cluster.linked(1), [2])
  }),

  "a removal reaches the other side of a partition when it heals": Effect.gen(function*() {
    const cluster = yield* privateCluster([1, 2, 3, 4])
    yield* cluster.split([1], [2, 3, 4])
    yield* advance(8_000)
    // The other side is larger, so its history of the room is the one that continues.
    yield* cluster.at(1).remove("node 3")
    yield* cluster.rejoin([1], [2, 3, 4])
    yield* advance(6_000)
    assert.deepEqual(yield* cluster.linked(3), [], "the removed node has links")
    assert.deepEqual(yield* cluster.linked(1), [2, 4], "a member was locked out")
  }),

  "only the oldest member that has not gone moderates": Effect.gen(function*() {
    const cluster = yield* privateCluster([2, 1, 3])
    const mayLock = (n: number) => Effect.isSuccess(cluster.at(n).lock)
    assert.deepEqual([yield* mayLock(1), yield* mayLock(3)], [false, false], "a member may lock")
    yield* cluster.kill(cluster.node(2))
    yield* advance(1_000)
    assert.equal(yield* mayLock(1), false, "a member may lock")
    yield* advance(succeedAfterMs)
    assert.deepEqual([yield* mayLock(3), yield* mayLock(1)], [false, true], "the oldest member does not moderate")
    assert.ok(yield* Effect.isFailure(cluster.at(1).remove("node 2")), "the stand-in may remove the founder")
    yield* cluster.start(2)
    for (const n of [1, 2, 3]) assert.equal(yield* cluster.moderator(n), "node 2")
  }),

  "a committed game continues without a removed voter": Effect.gen(function*() {
    const cluster = yield* privateCluster([1, 2, 3], Raftian)
    yield* advance(2_000)
    yield* cluster.at(1).remove("node 3")
    const { seq } = yield* stateOf(cluster.node(1))
    yield* advance(4_000)
    assert.deepEqual(yield* cluster.linked(3), [], "the removed node has links")
    assert.ok((yield* stateOf(cluster.node(1))).seq > seq)
    for (const text of ["node 1", "node 9", ""]) {
      assert.equal((yield* Effect.flip(cluster.at(1).remove(text))).reason, "unknown")
    }
  })
}
