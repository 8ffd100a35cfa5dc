/** Both sides of a partition open a room with the same name. */
import { assert, it } from "vitest"
import { emptyRoomMs } from "../../src/protocol/Limits.ts"
import { inModes } from "./inModes.ts"
import { rulesFor } from "./ledger/game.ts"
import { modes } from "./modes.ts"
import { story } from "./ways.ts"

inModes(it)(["LAN", "peers"] as const)(
  "a player is told if the other side's room wins although it has ended (%s)",
  (way) =>
    story(way, rulesFor(modes[way]), { onEffect: () => {} }, async (running, world) => {
      await running.join("Ada")
      const host = await running.host()
      running.cut(host)
      await world.sleep(3_000)
      const bo = await running.join("Bo", { room: "den", through: host })
      const cy = await running.join("Cy", { room: "den", through: running.nodes.find((node) => node !== host)! })
      const errors: Array<string> = []
      bo.onError(({ reason }) => errors.push(reason))
      cy.leave()
      await world.sleep(emptyRoomMs + 15_000)
      running.heal()
      await world.sleep(15_000)
      assert.deepEqual(errors, ["ended"])
      await (await running.join("Bo", { room: "den", through: host })).moves.play!({ move: "again" })
    })
)
