/** A runner that has never held a room gets no allowance for a database outage, so its successor need not wait. */
import { assert, describe, it } from "vitest"
import { leaseMs, Membership } from "../../../src/core/cluster/Membership.ts"
import { apply, empty } from "../../../src/core/cluster/Registry.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import type { Applicant } from "../../../src/protocol/Registry.ts"

const outageMs = 60_000

/** One runner that has joined, and a successor at another address that cannot reach it. */
const setUp = () => {
  const [old, next] = [0, 1].map((rank) => {
    const applicant = {
      peerId: peerIdOf(rank),
      process: `${rank}`,
      name: "r",
      address: `10.0.0.${rank}`,
      port: 1,
      group: "v1-1"
    }
    return new Membership(applicant as Applicant, outageMs, new Map())
  }) as [Membership, Membership]
  const storage = { registry: empty }
  /** Reads the registry, commits the command that is due, and reads again. */
  const act = (runner: Membership, nowMs: number) => {
    runner.learn(storage.registry, nowMs)
    const command = runner.next(nowMs, 1)
    if (command !== null) storage.registry = apply(storage.registry, command)
    runner.learn(storage.registry, nowMs)
    runner.read(storage.registry, nowMs)
    return command?._tag
  }
  act(old, 0)
  return { act, next, old, storage }
}

describe("a runner that has not held a room", () => {
  it("is replaced as soon as its lease has expired", () => {
    const { act, next, old } = setUp()
    assert.deepEqual([0, leaseMs - 1].map((ms) => act(next, ms)), ["challenge", undefined])
    assert.isFalse(old.hasLease(leaseMs))
    assert.deepEqual([act(next, 2 * leaseMs), act(next, 2 * leaseMs)], ["expel", "join"])
  })

  it("plays through an outage only once the registry knows that it hosts, and is then waited for", () => {
    const { act, next, old } = setUp()
    old.isUsed = true
    assert.isFalse(old.hasLease(leaseMs))
    act(old, 0)
    assert.isTrue(old.hasLease(outageMs - 1))
    assert.deepEqual([0, outageMs, 2 * outageMs].map((ms) => act(next, ms)), ["challenge", undefined, "expel"])
  })

  it("is not expelled early if it has lost its mark meanwhile", () => {
    const { act, next, storage } = setUp()
    act(next, 0)
    const members = storage.registry.members.map(({ isUnused: _, ...member }) => member)
    const rewritten = { ...storage.registry, members }
    const expulsion = next.next(2 * leaseMs, 1)!
    assert.isEmpty(apply(storage.registry, expulsion).members)
    assert.strictEqual(apply(rewritten, expulsion), rewritten)
  })
})

describe("a runner whose successor cannot reach it", () => {
  const awaited = () => {
    const { act, next, old, storage } = setUp()
    old.isUsed = true
    for (const runner of [old, next, old, next]) act(runner, 0)
    assert.equal(act(next, 3_000), "challenge")
    return { act, next, old, storage }
  }

  it("keeps its allowance until it has answered", () => {
    const { act, next } = awaited()
    assert.deepEqual([outageMs, 2 * outageMs].map((ms) => act(next, ms)), [undefined, "expel"])
  })

  it("then loses its lease before it is expelled", () => {
    const { act, next, old } = awaited()
    act(old, 3_000)
    assert.isFalse(old.hasLease(3_000 + leaseMs))
    const commands = [3_000, 4_000, 7_000, 8_000].map((ms) => act(next, ms))
    assert.deepEqual(commands, [undefined, "challenge", undefined, "expel"])
  })

  it("takes its allowance back if the successor goes, even if its answer is repeated", () => {
    const { act, old, storage } = awaited()
    old.learn(storage.registry, 3_000)
    const answer = old.next(3_000, 1)!
    for (const ms of [3_000, 20_000]) act(old, ms)
    assert.isTrue(old.hasLease(outageMs))
    assert.isUndefined(apply(storage.registry, answer).members[0]!.isUnused)
  })
})
