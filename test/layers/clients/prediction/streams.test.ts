import { assert, it } from "vitest"
import { FastCheck } from "../../../setup/chance.ts"
import { ticks } from "../../hosting/events/hosting.ts"
import { dustWith } from "./dust.ts"
import { acting, stories, streamOf } from "./streams.ts"

for (const [title, tell] of Object.entries(stories)) it(title, tell)

const fast = dustWith({ tickRate: 60 })

it("states are exact despite skipped and lost views, without any request", () => {
  const turn = FastCheck.record({
    input: FastCheck.integer(),
    words: FastCheck.array(FastCheck.string(), { maxLength: 2 }),
    idle: FastCheck.constantFrom(0, 0, 1, 5, 70),
    fate: FastCheck.constantFrom("skipped", "lost", "comes", "confirmed")
  })
  const turns = FastCheck.array(turn, { minLength: 20 })
  FastCheck.assert(
    FastCheck.property(turns, FastCheck.boolean(), (all, isLossy) => {
      const { apply, confirm, press, seen, send } = streamOf(fast, fast, { isLossy })
      for (const { fate, idle, input, words } of all) {
        apply(press(input), ...words.map((word) => acting(word)))
        for (const tick of ticks(idle)) apply(tick)
        if (fate !== "skipped") send(isLossy && fate === "lost")
        if (fate === "confirmed") confirm()
      }
      assert.equal(seen.requests, 0)
    }),
    { numRuns: 20 }
  )
})
