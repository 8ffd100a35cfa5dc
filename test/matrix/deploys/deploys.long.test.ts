/** Every kind of deploy in every mode, without other faults. They run as a bundle, which is faster. */
import { assert, it } from "vitest"
import { failuresOf } from "../../setup/scripts.ts"
import { ways } from "../modes.ts"

it.each(ways)("every kind of deploy keeps the matches (%s)", async (way) => {
  const failures = await failuresOf("deploys", way, "--kind", "all")
  assert.isEmpty(failures, failures)
})
