/** The large instances of the models. */
import { assert, test } from "vitest"
import { fiveFounders, large, longer, longerPowerCuts, longerUpdates, powerCuts, rivals, servers } from "./instances.ts"
import { check, isMissing } from "./spin.ts"

test.skipIf(isMissing).each([large, longer, powerCuts, longerPowerCuts, servers, rivals, fiveFounders, longerUpdates])(
  "within %j, there is one host and nothing acknowledged is lost",
  async (bounds) => {
    const { states, trail, violated } = await check(bounds, { optimise: true })
    assert.isNull(violated, trail)
    assert.isAbove(states, bounds.model === "founding" ? 1_000 : 100_000, "the model has stopped taking steps")
  }
)
