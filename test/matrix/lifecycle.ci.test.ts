/** Seats and the room limit follow one policy in every engine. */
import { assert, it } from "vitest"
import { inModes } from "./inModes.ts"
import { modes, ways } from "./modes.ts"
import { audited } from "./ways.ts"

inModes(it)(ways.filter((way) => modes[way].storage !== "none" && modes[way].engine !== "tabs"))(
  "a player who returns late after a restart still has the seat: %s",
  (way) =>
    audited(way, async ({ ledger, running, world }) => {
      await ledger.play()
      await world.sleep(1_000)
      const [{ seat }, all] = [await running.roomOf("Bo"), running.nodes]
      running.kill(...all)
      running.close("Bo")
      await running.start(...all)
      await ledger.play()
      await world.sleep(15_000)
      assert.equal((await running.join("Bo")).seat, seat)
    }, { players: ["Ada", "Bo"] })
)

inModes(it)(["peers", "Raft", "committed", "runners", "committed runners"] as const)(
  "rooms that are asked for at once stay within --max-rooms: %s",
  (way) =>
    audited(way, async ({ mode, running }) => {
      running.release = { ...running.release, roomsMax: 3 }
      await running.start("A", ...mode.engine === "runners" ? ["gateway 1"] : [])
      await running.settle()
      await running.join("Ada", { room: "main" })
      const results = await Promise.all(
        ["Bo", "Cy", "Di", "Ed"].map((player, at) =>
          running.join(player, { room: `room-${at}` }).then(() => "seated", ({ reason }) => reason)
        )
      )
      assert.sameMembers(results, ["seated", "seated", "too-many-rooms", "too-many-rooms"])
    }, { nodes: [], players: [] })
)
