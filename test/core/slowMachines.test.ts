/** How a node detects CPU starvation, on its own machine and on others. */
import { assert, describe, it } from "vitest"
import { RunningTime } from "../../src/core/election/health/RunningTime.ts"
import { TooSlow } from "../../src/core/election/health/TooSlow.ts"
import type { PeerId } from "../../src/protocol/Ids.ts"

describe("a node's running time", () => {
  it("equals elapsed time as long as it wakes on time", () => {
    const running = new RunningTime(1_000, 50)
    for (let now = 1_025; now <= 2_000; now += 25) running.wake(now, true)
    assert.strictEqual(running.at(2_010), 1_010)
  })

  it("excludes most of the time in which the node did not run", () => {
    const running = new RunningTime(0, 50)
    running.wake(25, true)
    assert.strictEqual(running.at(10_000), 75)
    running.wake(10_000, true)
    assert.strictEqual(running.at(10_010), 85)
  })

  it("pauses while nothing could have arrived, and never goes back", () => {
    const running = new RunningTime(0, 50)
    assert.strictEqual(running.at(20), 20)
    for (let now = 25; now <= 1_000; now += 25) {
      running.wake(now, false)
      assert.isAtMost(running.at(now + 20), 20)
    }
    running.wake(1_025, true)
    assert.strictEqual(running.at(1_035), 35)
  })
})

describe("machines that are too slow", () => {
  const ada = "a" as PeerId
  const bo = "b" as PeerId
  /** The heartbeats that each peer sends per second, out of 20. Returns the verdict after each second. */
  const watch = (seconds: ReadonlyArray<readonly [ada: number, bo: number]>) => {
    const tooSlow = new TooSlow(50)
    const sent = new Map([[ada, 0], [bo, 1_000]])
    return seconds.map(([a, b], i) => {
      sent.set(ada, sent.get(ada)! + a).set(bo, sent.get(bo)! + b)
      tooSlow.look((i + 1) * 1_000, () => new Map(sent))
      return tooSlow.nodes.join("")
    })
  }
  const seconds = (many: number, a: number, b: number) => Array.from({ length: many }, () => [a, b] as const)

  it("are detected after a while, and cleared when they recover", () => {
    const said = watch([...seconds(20, 8, 19), ...seconds(10, 19, 19)])
    assert.isTrue(said.slice(0, 10).every((names) => names === ""))
    assert.strictEqual(said[19], ada)
    assert.strictEqual(said.at(-1), "")
  })

  it("do not include a machine that stalled only once", () => {
    const said = watch([...seconds(7, 20, 20), ...seconds(5, 20, 0), ...seconds(13, 20, 20)])
    assert.deepStrictEqual(new Set(said), new Set([""]))
  })
})
