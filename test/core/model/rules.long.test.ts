/** Every safety rule of the model is needed. */
import { assert, test } from "vitest"
import { rules } from "./instances.ts"
import { check, isMissing } from "./spin.ts"

test.skipIf(isMissing).each(Object.keys(rules))("without %s, Spin finds a counterexample", async (without) => {
  const { breaks, within } = rules[without]!
  const { trail, violated } = await check(within, { without })
  assert.strictEqual(violated, breaks, trail)
  assert.isNotEmpty(trail)
})
