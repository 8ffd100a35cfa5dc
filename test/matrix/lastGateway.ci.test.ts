import { assert, it } from "vitest"
import { inModes } from "./inModes.ts"
import { audited } from "./ways.ts"

const options = { nodes: ["A", "B", "gateway 1"], players: [] }

inModes(it)([["runners", "stop"], ["committed runners", "cut"]] as const)(
  "seats outlast the only gateway for two minutes (%s, %s)",
  (way, how) =>
    audited(way, async ({ running, world }) => {
      const ada = await running.join("Ada")
      await running.join("Bo")
      await running[how]("gateway 1")
      running.close("Bo")
      await world.sleep(30_000)
      if (how === "stop") await running.start("gateway 1")
      else running.heal()
      await world.sleep(15_000)
      assert.deepEqual(ada.players.map(({ name, seat }) => [name, seat]), [["Ada", 1], ["Bo", 2]])
      await world.sleep(100_000)
      assert.deepEqual(ada.players.map(({ name }) => name), ["Ada"])
    }, options)
)
