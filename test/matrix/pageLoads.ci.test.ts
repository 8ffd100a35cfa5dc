/** The seat of a player whose page is loading. */
import { strict as assert } from "node:assert"
import { it } from "vitest"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import { pageLoadMs } from "../../src/core/host/sequencer/PageLoads.ts"
import { GameClient } from "../../src/services/clients/GameClient.ts"
import { promise } from "../layers/tab/evenings/World.ts"
import { slow } from "../setup/slow.ts"
import { gameWith } from "./game.ts"
import { modes, type Way } from "./modes.ts"
import { story } from "./ways.ts"

const keptMs = 2_000

const whileLoading = (way: Way, loadMs: number, isKept: boolean): Promise<void> => {
  const game = gameWith(modes[way].ordering ? ["committed"] : [], { absenceMs: { match: keptMs } })
  return story(way, game, null, async (running, world) => {
    const [ada, bo] = [await running.join("Ada"), await running.join("Bo")]
    const { room, seat } = (bo as ConnectedRoom).client.session
    const node = running.nodes.at(-1)!
    running.close("Bo")
    await promise(world, running.service(node, GameClient).holdSeat!(room!, seat!.token))
    await world.sleep(loadMs)
    assert.equal(ada.players.length, isKept ? 2 : 1)
    if (!isKept) return
    assert.equal((await running.join("Bo")).seat, 2)
    await world.sleep(1_000)
    running.close("Bo")
    await world.sleep(keptMs + 2_000)
    assert.equal(ada.players.length, 1, "the next absence is as short as usual")
  })
}

const ways = ["LAN", "committed", "runners"] as const

it.each(ways)("a seat is held while its page loads: %s", (way) => whileLoading(way, 3 * keptMs, true))

slow(it.each(ways))(
  "a page that never loads loses its seat: %s",
  (way) => whileLoading(way, pageLoadMs + 3 * keptMs, false)
)
