import { assert, test } from "vitest"
import * as Stalled from "../../../src/core/election/health/Stalled.ts"
import { Script } from "./Script.ts"

test("a node that hears its host before its first look is not stalled at once", () => {
  const script = new Script()
  for (const command of ["up B", "reign 3.B"]) script.take(command)
  for (const peer of script.state.peers.values()) Object.assign(peer, { reign: script.state.reign, held: 100 })
  const isStalledAt = (now: number) =>
    Stalled.look(script.state, { now, held: 0, streamed: () => 0 } as never).some(({ _tag }) => _tag === "stalled")
  assert.deepEqual([0, 1_999, 2_000].map(isStalledAt), [false, false, true])
})
