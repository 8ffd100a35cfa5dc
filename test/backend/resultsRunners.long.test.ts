/** Results reach PostgreSQL once. TEST_KILLS=20 plays 200 matches. */
import { assert, test } from "vitest"
import { hasPostgres } from "../process/postgres.ts"
import { play } from "./results.ts"

const kills = Number(process.env["TEST_KILLS"] ?? 6)

test.skipIf(!hasPostgres)(
  "runners store every result once, despite kills and failures (skipped without PostgreSQL)",
  async () => {
    const { calls, results } = await play("runners", kills)
    assert.equal(results, 10 * kills)
    assert.isAbove(calls, results)
  }
)

test.skipIf(!hasPostgres)(
  "without faults, runners call the handler once per match (skipped without PostgreSQL)",
  async () => {
    assert.deepEqual(await play("runners", 0), { results: 200, calls: 200 })
  }
)
