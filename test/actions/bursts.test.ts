/** A short run of `bursts.long.test.ts`. */
import { assert, it } from "vitest"
import { play } from "./bursts.ts"

it("the actions of tabs and of a thin client survive a stall, a reconnect and two failovers", () => {
  assert.isNull(play({ shape: "servers", ordering: "tick", failovers: 2, burst: 100 }, 0))
})
