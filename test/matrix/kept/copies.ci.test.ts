/** Somebody puts a copy of a data directory back, so the server repeats an epoch with other play. */
import { assert, it } from "vitest"
import { SimulatedDisk } from "../../../src/tools/simulation/SimulatedDisk.ts"
import { Substitutes } from "../../../src/tools/simulation/Substitutes.ts"
import { copyOf } from "../../layers/peer/journal/disks.ts"
import { story } from "../ways.ts"
import { asServers, gameOf, movesIn, play } from "./stage.ts"

it.each([["has gone", true], ["stays", true], ["has gone", false]] as const)(
  "a player who %s is told, and sees the room as it is (the copy has the room: %s)",
  (whereabouts, hasRoom) => {
    const substitutes = new Substitutes()
    const { identity } = SimulatedDisk.prototype
    const disks: Array<SimulatedDisk> = []
    substitutes.put(SimulatedDisk.prototype, "identity", function(this: SimulatedDisk, node: string) {
      disks.push(this)
      return identity.call(this, node)
    })
    return story("peers", gameOf("peers", { lifetime: { roomMs: 600_000 } }), null, async (running, world) => {
      const before = hasRoom ? (await play(running, "Ada", "table", "saved")).moves : []
      await running.stop("A")
      const copies = running.disks("A").map(copyOf)
      const reign = disks[0]!["reign"]
      await running.start("A")

      let notices = 0
      let ada = await running.join("Ada")
      ada.onRollback(() => notices++)
      for (const move of ["lost 1", "lost 2", "lost 3"]) await ada.moves.play!({ move })
      await world.sleep(3_000)
      if (whereabouts === "has gone") running.close("Ada")
      await running.stop("A")
      running.disks("A").forEach(({ files }, at) => {
        files.clear()
        for (const [name, file] of copies[at]!.files) files.set(name, file)
      })
      disks[0]!["reign"] = reign
      await running.start("A")

      const moves = whereabouts === "stays" ? ["other"] : Array.from({ length: 30 }, (_, at) => `other ${at}`)
      await play(running, "Bo", "table", ...moves)
      if (whereabouts === "has gone") (ada = await running.join("Ada")).onRollback(() => notices++)
      await world.sleep(2_000)
      assert.deepEqual([notices, movesIn(ada)], [1, [...before, ...moves]])
    }, { nodes: ["A"], release: asServers }).finally(() => substitutes.restore())
  }
)
