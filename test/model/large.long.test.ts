/** The large instances of the majority protocol's model. */
import { assert, test } from "vitest"
import { large, longer } from "./instances.ts"
import { check, isMissing } from "./spin.ts"

test.skipIf(isMissing).each([large, longer])(
  "with $NODES nodes and $EPOCHS epochs, there is one host and nothing acknowledged is lost",
  async (bounds) => {
    const { states, trail, violated } = await check(bounds, { optimise: true })
    assert.isNull(violated, trail)
    assert.isAbove(states, 100_000, "the model has stopped taking steps")
  }
)
