/**
 * The Raft core under random schedules. Invariants hold after every step, and the cluster recovers once the faults end.
 * Two files each run half of the seeds, in parallel. `RAFT_SCHEDULES=100000` runs more seeds, and `RAFT_FIRST=5000`
 * changes the first one.
 */
import { assert, describe, it } from "vitest"
import { testSeed } from "../../../setup/chance.ts"
import { soaked } from "../../../setup/soak.ts"
import type { Counts } from "./Machine.ts"
import { run } from "./run.ts"

const schedules = Number(process.env["RAFT_SCHEDULES"] ?? soaked(600, 10_000))
const first = Number(process.env["RAFT_FIRST"] ?? testSeed)
const halves = 2
/** Each batch is a separate test, so that the worker can respond to Vitest in between. */
const parts = 10

const kinds: ReadonlyArray<keyof Counts> = [
  "commits",
  "elections",
  "restarts",
  "lostWrites",
  "restores",
  "configurations",
  "reads",
  "lostReads",
  "truncations",
  "refusals"
]

/** Defines the tests for one half, 0 or 1. */
export const playHalf = (half: number): void => {
  describe(`the Raft core under random schedules, half ${half + 1} of ${halves}`, () => {
    const totals = new Map<string, number>()
    const seedOf = (part: number) => first + Math.floor((half * parts + part) * schedules / (halves * parts))
    for (let part = 0; part < parts; part++) {
      it(`keeps its promises, seeds ${seedOf(part)} to ${seedOf(part + 1) - 1}`, { timeout: 3_600_000 }, () => {
        for (let seed = seedOf(part); seed < seedOf(part + 1); seed++) {
          const { counts, finding } = run(seed)
          if (finding !== null) assert.fail(`seed ${seed}: ${finding.promise}: ${finding.detail}`)
          for (const [name, count] of Object.entries(counts)) totals.set(name, (totals.get(name) ?? 0) + count)
        }
      })
    }

    it("has covered every kind of event", () => {
      for (const kind of kinds) assert.isAbove(totals.get(kind) ?? 0, 0, kind)
    })

    it("is deterministic for a seed", () => {
      for (let seed = seedOf(0); seed < seedOf(0) + 10; seed++) assert.deepEqual(run(seed), run(seed))
    })
  })
}
