/** Loops that `hostless build` has guarded, under the Worker's timer. */
import { assert, describe, it, onTestFinished } from "vitest"
import { attempt, attemptEach, Failed, install, observed, RuleTimeout } from "../../src/core/host/faults/TimeLimit.ts"
import * as LoopTimer from "../../src/core/tab/LoopTimer.ts"
import { withLoopGuards } from "../../src/programs/make/site/LoopGuards.ts"

/** The rule's code calls `spend(ms)` to move the clock. */
const compile = async (body: string) => {
  const clock = { ms: 0 }
  const timer = LoopTimer.make(2_000, () => clock.ms)
  onTestFinished(install(timer))
  const spend = (ms: number): void => {
    if ((clock.ms += ms) > 100_000) assert.fail("the loop was not interrupted")
  }
  const source = `return ${await withLoopGuards(`() => { ${body} }`)}`
  const rule = new Function("globalThis", "spend", source)({ [LoopTimer.loopHook]: timer.onIteration }, spend)
  return { clock, rule: rule as () => unknown }
}

const isTimeout = (result: unknown): boolean => result instanceof Failed && result.thrown instanceof RuleTimeout

describe("a guarded loop", () => {
  it.each([
    "while (true) spend(0.1)",
    "for (;; spend(0.1));",
    "do spend(0.1); while (true)",
    "const all = [0]; for (const one of all) all.push(spend(0.1))",
    "again: for (;;) for (const key in { a: 1 }) { spend(0.1); continue again }",
    "for (;;) spend(150)",
    "for (let n = 0; n < 9; n++) try { for (;;) spend(0.1) } catch {}",
    "try { for (;;) spend(0.1) } catch { return 1 }"
  ])("is interrupted at the limit: %s", async (body) => {
    const { clock, rule } = await compile(body)
    assert.isTrue(isTimeout(attempt(rule)))
    assert.closeTo(clock.ms, 2_100, 100)
  })

  it("computes the same, also without semicolons", async () => {
    const { rule } = await compile(`let n = 0
      if (n) while (n) n--
      else for (const a of [1, 2]) for (const b of [3, 4]) n += a * b
      do n++
      while (n < 23)
      return n`)
    assert.equal(attempt(rule), 23)
  })

  it("does not count the time in which its tab was frozen", async () => {
    const { rule } = await compile("for (let n = 0; n < 99; n++) spend(n === 9 ? 60_000 : 5); return 1")
    assert.equal(attempt(rule), 1)
  })

  it("is reported once if it is slow, and runs on", async () => {
    const { clock, rule } = await compile("for (let n = 0; n < 70; n++) spend(10); return 1")
    const reportedAtMs: Array<number> = []
    assert.equal(
      observed({ slow: () => reportedAtMs.push(clock.ms), interrupted: assert.fail }, () => attempt(rule)),
      1
    )
    assert.deepEqual(reportedAtMs, [60])
  })

  it("gets the whole limit in each task of a batch, and none outside a task", async () => {
    const { rule } = await compile("for (let n = 0; n < 150; n++) spend(10); return 1")
    assert.deepEqual(attemptEach([rule, rule, rule]), [1, 1, 1])
    assert.isTrue(isTimeout(attempt(rule, "brief")))
    assert.equal(rule(), 1)
  })
})
