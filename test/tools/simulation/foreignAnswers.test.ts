import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { z } from "zod"
import { game } from "../../../src/entries/games.ts"
import { handlerOf } from "../../../src/tools/simulation/SimulatedBackend.ts"

it.live("the simulated backend answers with values of a foreign schema", () =>
  Effect.gen(function*() {
    const Answer = z.object({ receipt: z.string().min(3), coins: z.int().min(1).max(9) })
    const shop = game({ State: z.object({}), setup: () => ({}), Effect: z.null(), Answer, onAnswer: () => {} })
    const chance = { below: () => 0, happens: () => false }
    const { onEffect } = handlerOf(shop, chance as never, { attempted() {}, concluded() {} })
    assert.isTrue(Answer.safeParse(yield* onEffect!(null, { attempt: 1, key: "a" } as never)).success)
  }))
