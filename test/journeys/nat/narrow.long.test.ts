/** A tab whose line becomes too narrow for its game. */
import { strict as assert } from "node:assert"
import { setTimeout as sleep } from "node:timers/promises"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { checkHistory, hostOf, latest, playing } from "../browser/ledger.ts"
import { gather, missing, publish } from "./game.ts"
import { type Home, startInternet } from "./internet.ts"
import { inTab, type Resident } from "./players.ts"

const homesMax = 4

describe.skipIf(missing !== null)(`a narrow line (needs ${missing ?? "nothing more"})`, () => {
  test.each(soaked([[3, 25]], [[3, 100], [2, 25], [3, 25], [8, 25]]))(
    "costs %i tabs no moves at %i kbit/s",
    async (tabs, kbitPerSecond) => {
      const internet = await startInternet()
      const site = await publish(internet, ["stun", "meet"])
      const homes: Array<Home> = []
      while (homes.length < Math.min(tabs, homesMax)) {
        homes.push(await internet.addHome("port-restricted", { delayMs: 15 }))
      }
      const players: Array<Resident> = []
      while (players.length < tabs) players.push(await inTab(homes[players.length % homes.length]!, { viewsPerLog: 5 }))
      await gather(site, players)
      for (const isHost of [false, true]) {
        const host = await hostOf(players)
        const { home } = players.find((one) => (one.home === host.home) === isHost)!
        const others = players.filter((one) => one.home !== home)
        home.setRate(kbitPerSecond)
        await sleep(15_000)
        const counts = others.map((one) => latest(one).count)
        await sleep(15_000)
        // Of two tabs, the narrow one may be the one that continues.
        if (tabs > 2) assert.ok(others.every((one, at) => latest(one).count > counts[at]!), "the others have stopped")
        home.setRate(null)
        await playing(players)
        await playing(players)
        checkHistory(players)
      }
    }
  )
})
