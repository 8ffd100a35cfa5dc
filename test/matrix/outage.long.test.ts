/** Many waiting players fall silent at once, as when their server's network fails for a moment. */
import { Schema } from "effect"
import { assert, it, onTestFinished, vi } from "vitest"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import { game } from "../../src/entries/games.ts"
import { ClientSession } from "../../src/layers/clients/sessions/ClientSession.ts"
import { readFromNode } from "../../src/protocol/ViewBits.ts"
import { story } from "./ways.ts"

const count = 140

const crowd = game({
  name: "crowd",
  players: { min: 2, max: count },
  State: Schema.Struct({ moves: Schema.Int }),
  setup: () => ({ moves: 0 }),
  moves: { add: (state) => state.moves++ }
})

it(
  "each silent player is prompted once, and their absences are logged a few at a time",
  () =>
    story("LAN", crowd, null, async (running, world) => {
      const clients = []
      for (let number = 0; number < count; number++) {
        clients.push((await running.join(`Player ${number}`, { through: "A" }) as ConnectedRoom).client)
      }
      await world.sleep(1_000)
      for (const { connection } of clients) connection.send({ _tag: "ping", at: 0, rests: true })
      await world.sleep(100)
      running.cut(...running.players)
      const send = vi.spyOn(ClientSession.prototype, "answer")
      onTestFinished(() => send.mockRestore())
      const away = async () => (await running.status("A")).players.filter((player) => player.away).length
      await world.sleep(3_800)
      assert.equal(send.mock.calls.filter(([body]) => readFromNode(body)?._tag === "prompt").length, count)
      assert.closeTo(await away(), 105, 5)
      await world.sleep(2_000)
      assert.equal(await away(), count)
    }, { nodes: ["A"], limitMs: 120_000 }),
  120_000
)
