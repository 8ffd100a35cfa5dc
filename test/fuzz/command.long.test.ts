import { assert, it } from "vitest"
import { failuresOf } from "../setup/scripts.ts"

it("`npm run fuzz` instruments the source of all targets, and runs one", async () => {
  const failures = await failuresOf("fuzz", "--seconds", 1, "--only", "beats")
  assert.isEmpty(failures, failures)
})
