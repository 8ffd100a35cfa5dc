/** Node's two ways to interrupt a rule, with real loops. The garbage of in-memory tests would hide the growth of the process. */
import { syncBuiltinESMExports } from "node:module"
import v8 from "node:v8"
import { assert, describe, it, onTestFinished, vi } from "vitest"
import { attempt, attemptEach, Failed, install, observed } from "../../../src/core/host/faults/TimeLimit.ts"
import * as RuleTimeouts from "../../../src/layers/hosting/process/RuleTimeouts.ts"
import { fail } from "../../core/faults/supervised.ts"

const spend = (ms: number): void => {
  for (const endMs = performance.now() + ms; performance.now() < endMs;);
}
const sleep = (ms: number): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
const errorOf = (result: unknown): unknown => result instanceof Failed ? String(result.thrown) : result

describe.each([
  ["the watchdog", RuleTimeouts.make],
  ["node:vm", (limitMs: number) => ({ limitMs, run: RuleTimeouts.runInVm })]
])("%s", (_, make) => {
  it("interrupts a task that does not return, and completes those around it", () => {
    onTestFinished(install(make(100)))
    const tasks = [() => 1, () => /^(a+)+$/.test(`${"a".repeat(64)}b`), fail, () => sleep(60_000), () => 5]
    const timeout = "RuleTimeout: The rule did not return within 100 ms."
    assert.deepEqual(attemptEach<unknown>(tasks).map(errorOf), [1, timeout, "Error: a typo", timeout, 5])
  })

  it("runs a slow task only once, although its batch outlasts the limit", () => {
    onTestFinished(install(make(1_500)))
    let starts = 0
    const task = (): number => {
      starts++
      spend(550)
      return starts
    }
    assert.deepEqual(attemptEach([task, task, task]), [1, 2, 3])
  })
})

describe("the watchdog", () => {
  it("gives more time to a task that has hardly run, without starting it again", () => {
    onTestFinished(install(RuleTimeouts.make(300)))
    let starts = 0
    assert.deepEqual(attempt(() => [++starts, sleep(450)]), [1, "timed-out"])
  })

  it("reports a slow task from within it, again and again", () => {
    onTestFinished(install(RuleTimeouts.make(500)))
    let reports = 0
    const task = (): string => {
      // oxlint-disable-next-line no-unmodified-loop-condition -- the report changes it
      while (reports < 3) sleep(5)
      return "done"
    }
    assert.equal(observed({ slow: () => reports++, interrupted: assert.fail }, () => attempt(task)), "done")
  })

  it("stops a task that fills the memory, but not one that builds a large table", () => {
    onTestFinished(install(RuleTimeouts.make(60_000)))
    const heap = vi.spyOn(v8, "getHeapStatistics").mockReturnValue({ total_available_size: 200 * 2 ** 20 } as never)
    syncBuiltinESMExports()
    onTestFinished(() => {
      heap.mockRestore()
      syncBuiltinESMExports()
    })
    const table: Array<Uint8Array> = []
    const fill = (mebibytes: number) => (): number => {
      while (table.length < mebibytes) table.push(new Uint8Array(2 ** 20).fill(1))
      return table.splice(0).length
    }
    assert.equal(attempt(fill(60)), 60)
    assert.match(String(errorOf(attempt(fill(600)))), /kept allocating memory/)
  })

  it("never stops other code, however close to the limit a task ends", () => {
    onTestFinished(install(RuleTimeouts.make(10)))
    for (let ms = 15; ms < 45; ms++) {
      attempt(() => spend(ms))
      assert.equal(attempt(() => ms), ms)
    }
  })
})
