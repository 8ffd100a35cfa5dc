import { assert, describe, it } from "vitest"
import { answerWithinMs, mayBeTwins, Newcomers, processOf, stops } from "../../src/core/network/Twins.ts"

const startedAt = (ms: number, digit: string, incarnation = 1) => ({
  incarnation,
  process: processOf(ms, digit.repeat(32))
})

describe("two processes with one id", () => {
  it("may be twins only if they differ and both have a stored identity", () => {
    assert.isTrue(mayBeTwins(startedAt(1, "a"), startedAt(1, "b", 7)))
    assert.isFalse(mayBeTwins(startedAt(1, "a"), startedAt(1, "a")))
    assert.isFalse(mayBeTwins(startedAt(1, "a"), startedAt(2, "b", 0)))
  })

  it("agree that the later one stops, whatever their incarnations, and break a tie", () => {
    const first = startedAt(1_700_000_000_000, "e", 2)
    for (const second of [startedAt(1_700_000_000_001, "0", 1), startedAt(1_700_000_000_000, "f", 3)]) {
      assert.match(second.process, /^[0-9a-f]{32}$/)
      assert.deepEqual([stops(second, first), stops(first, second)], [true, false])
    }
  })
})

describe("a process that claims the id of a link", () => {
  it("is a restart if the linked process stays silent", () => {
    const newcomers = new Newcomers()
    const findings = [0, answerWithinMs - 1, answerWithinMs].map((ms, at) => newcomers.meet("new", at, ms)._tag)
    assert.deepEqual(findings, ["ping", "pending", "silent"])
  })

  it("is a twin only on a connection that began after the linked process answered", () => {
    const newcomers = new Newcomers()
    newcomers.meet("new", 1, 0)
    newcomers.answered(1, 3)
    assert.deepEqual([2, 4].map((at) => newcomers.meet("new", at, 10)._tag), ["pending", "overlap"])
  })

  it("is not made a twin by the late answer to a ping from before its start, or by an old answer", () => {
    const newcomers = new Newcomers()
    newcomers.meet("earlier", 1, 0)
    newcomers.meet("new", 2, 10)
    newcomers.answered(1, 3)
    assert.equal(newcomers.meet("new", 4, 20)._tag, "pending")
    assert.equal(newcomers.meet("earlier", 5, 60_000)._tag, "ping")
  })
})
