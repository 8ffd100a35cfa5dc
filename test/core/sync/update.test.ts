import { assert, test } from "vitest"
import { Update, type Wait } from "../../../src/core/sync/Update.ts"

const wait: Wait = {
  migratesFrom: () => true,
  company: null,
  failed: null,
  holds: () => false,
  silentMs: 5_000,
  restartMs: 60_000
}

test("a node that is refused in both directions is named once, and awaited until both are linked", () => {
  const update = new Update(0)
  for (const address of ["10.0.0.3:50010", "10.0.0.2:50010"]) update.refused(address, address, 1, null, 0)
  assert.deepEqual(update.awaited(wait, 0)?.names, ["10.0.0.2:50010", "10.0.0.3:50010"])
  update.refused("id", "10.0.0.2:41234", 1, { name: "Bo", saves: true }, 0)
  assert.deepEqual(update.awaited(wait, 0)?.names, ["10.0.0.3:50010", "Bo"])
  for (const node of ["id", "10.0.0.3:50010"]) update.linked(node, 0)
  assert.deepEqual(update.awaited(wait, 1_000)?.names, ["10.0.0.2:50010"])
  update.linked("10.0.0.2:50010", 0)
  assert.isNull(update.awaited(wait, 1_000))
})
