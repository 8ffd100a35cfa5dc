import { assert, it } from "@effect/vitest"
import { ConfigProvider, Effect } from "effect"
import * as Timeouts from "../../src/programs/node/Timeouts.ts"

const read = (variables: Record<string, string>) =>
  Effect.withConfigProvider(Timeouts.fromEnvironment, ConfigProvider.fromMap(new Map(Object.entries(variables))))

it.effect("reads the timeouts that are set and ignores empty variables and other settings", () =>
  Effect.gen(function*() {
    const variables = { HOSTLESS_SUSPECT_AFTER_MS: " 900\r", HOSTLESS_STALL_MS: "", HOSTLESS_CLUSTER: "other" }
    assert.deepEqual(yield* read(variables), { suspectAfterMs: 900 })
  }))

it.effect.each(["0", "-5", "1.5", "2 s", "1e3", "86400001"])(
  "names the variable that holds %s",
  (text) =>
    Effect.gen(function*() {
      const { detail } = yield* Effect.flip(read({ HOSTLESS_HANDOVER_MS: text }))
      assert.include(detail, "HOSTLESS_HANDOVER_MS must be a whole number of milliseconds")
      assert.include(detail, `"${text}"`)
    })
)
