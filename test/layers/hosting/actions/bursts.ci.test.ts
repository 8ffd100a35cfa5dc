/** test/matrix sends such bursts in every mode, but has no thin client. */
import { assert, it } from "vitest"
import { play } from "./bursts.ts"

it("the actions of tabs and of a thin client survive a stall, a reconnect and two failovers", async () => {
  assert.isNull(await play(2, 100))
})
