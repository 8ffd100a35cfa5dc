/** The storage contract and a refused password, on a real PostgreSQL. */
import { Effect } from "effect"
import { assert, describe, test } from "vitest"
import * as ClusterStoragePostgres from "../../../src/layers/server/storage/postgres/ClusterStoragePostgres.ts"
import { storageSuite } from "../../layers/server/storageSuite.ts"
import { Lan, run } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"

describe.skipIf(!hasPostgres)("a storage in PostgreSQL (skipped where none is installed)", () => {
  storageSuite(async (test) => {
    const { url } = await postgres()
    await Effect.runPromise(Effect.scoped(test(() => ClusterStoragePostgres.layer({ url }))))
  })

  test("that rejects the password stops a runner with a clear message", async () => {
    const storage = (await postgres()).url.replace("secret", "guess")
    const { code, stderr } = await run([
      "runner",
      "--ip",
      new Lan().nextAddress(),
      "--http-port",
      "0",
      "--storage",
      storage
    ])
    assert.equal(code, 1)
    assert.match(stderr, /^hostless: PostgreSQL refused the request: password authentication failed/)
    assert.notInclude(stderr, "guess")
  })
})
