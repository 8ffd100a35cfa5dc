import { assert, it } from "vitest"
import { audited } from "./ways.ts"

it.each(["Raft", "committed", "runners"] as const)(
  "a player leaves just as the host dies (%s)",
  (way) =>
    audited(way, async ({ running, world }) => {
      await running.join("Ada")
      const host = await running.host()
      const through = way === "runners" ? "gateway 1" : running.nodes.find((node) => node !== host)!
      const [ada, bo] = [await running.join("Ada", { through }), await running.join("Bo", { through })]
      await running.kill(host)
      bo.leave()
      running.close("Bo")
      // The seat of a player who is merely away would last for 10 s.
      await world.sleep(5_000)
      assert.deepEqual(ada.players.map(({ name }) => name), ["Ada"])
    }, { players: [] })
)
