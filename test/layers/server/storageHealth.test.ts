import { assert, describe, it } from "vitest"
import { StorageHealth } from "../../../src/core/cluster/StorageHealth.ts"

describe("storage health", () => {
  it("does not let one kind of write hide the failure of another", () => {
    const health = new StorageHealth()
    for (let ms = 0; ms <= 1_000; ms += 100) {
      health.asked("commit")
      health.settled("commit")
      health.failed("commit", ms, ms, "denied")
      health.succeeded("append", ms, ms)
    }
    assert.deepEqual([health.problem("read"), health.problem("write")], [null, "denied"])
    health.succeeded("append", 3_000, 3_000)
    assert.isNull(health.problem("write"))
  })

  it("ignores a single lost request", () => {
    const health = new StorageHealth()
    health.succeeded("append", 500, 510)
    health.failed("commit", 0, 2_000, "late")
    assert.isNull(health.problem("write"))
  })
})
