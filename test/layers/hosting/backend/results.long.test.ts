/** Results reach PostgreSQL once. */
import { assert, describe, test } from "vitest"
import { hasPostgres } from "../../../journeys/process/postgres.ts"
import { soaked } from "../../../setup/soak.ts"
import { play } from "./results.ts"

const rounds = soaked(2, 10)

describe.skipIf(!hasPostgres).each(["peers", "runners"] as const)("%s (skipped without PostgreSQL)", (shape) => {
  test("store every result once, despite kills and failures", async () => {
    const { calls, results } = await play(shape, rounds, true)
    assert.equal(results, 20 * rounds)
    assert.isAbove(calls, results)
  })

  test("call the handler once per match if nothing fails", async () => {
    assert.deepEqual(await play(shape, rounds, false), { results: 20 * rounds, calls: 20 * rounds })
  })
})
