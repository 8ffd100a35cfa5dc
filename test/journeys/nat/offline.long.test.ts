/** Homes lose the internet for a while, and the meeting server restarts meanwhile. */
import { setTimeout as sleep } from "node:timers/promises"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { checkHistory, hostOf, playing } from "../browser/ledger.ts"
import { gather, missing, prepare } from "./game.ts"
import { startInternet } from "./internet.ts"
import { inTab, type Resident } from "./players.ts"
import { startMeet } from "./servers.ts"

describe.skipIf(missing !== null)(`a home without internet (needs ${missing ?? "nothing more"})`, () => {
  const sizes = soaked([[2, 2]], [[2, 2], [3, 3], [3, 2], [8, 4]])

  test.each(sizes)("costs %i tabs in %i homes no moves", async (tabs, count) => {
    const internet = await startInternet()
    const site = await prepare(internet, ["stun", "meet"])
    const meet = await startMeet(internet, site)
    const restartMeet = async () => {
      await meet.run.kill()
      await startMeet(internet, site, "--port", new URL(meet.url).port)
    }
    const homes = []
    while (homes.length < count) homes.push(await internet.addHome("port-restricted", { delayMs: 15 }))
    const players: Array<Resident> = []
    while (players.length < tabs) players.push(await inTab(homes[players.length % count]!, { viewsPerLog: 5 }))
    await gather(meet.url, players)
    for (const [isHost, restartsMeet] of [[true, false], [false, false], [true, true]]) {
      const host = await hostOf(players)
      const { home } = players.find((one) => (one.home === host.home) === isHost)!
      home.setOffline(true)
      await Promise.all([sleep(12_000), restartsMeet && restartMeet()])
      home.setOffline(false)
      await playing(players)
      await playing(players)
      checkHistory(players)
    }
  })
})
