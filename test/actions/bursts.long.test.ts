import { assert, it } from "vitest"
import { play } from "./bursts.ts"

it.each(
  [["mesh", "tick"], ["servers", "tick"], ["servers", "committed"], ["runners", "tick"], [
    "runners",
    "committed"
  ]] as const
)("on %s (%s), 1,000 actions per client survive stalls, reconnects and ten failovers", (shape, ordering) => {
  assert.isNull(play({ shape, ordering, failovers: 10, burst: 100 }, 0))
})
