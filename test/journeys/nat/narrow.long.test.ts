/** A replica whose line becomes too narrow for its game. */
import { strict as assert } from "node:assert"
import { setTimeout as sleep } from "node:timers/promises"
import { describe, test } from "vitest"
import { checkHistory, hostOf, latest, playing } from "../browser/ledger.ts"
import { gather, missing, publish } from "./game.ts"
import { startInternet } from "./internet.ts"
import { inTab, type Resident } from "./players.ts"

describe.skipIf(missing !== null)(`a narrow line (needs ${missing ?? "nothing more"})`, () => {
  test.each([["follower", 100], ["host", 100], ["follower", 25], ["host", 25]] as const)(
    "costs a %s no moves at %i kbit/s, and the other two play on",
    async (role, kbitPerSecond) => {
      const internet = await startInternet()
      const site = await publish(internet, ["stun", "meet"])
      const players: Array<Resident> = []
      while (players.length < 3) players.push(await inTab(await internet.addHome("port-restricted", { delayMs: 15 })))
      await gather(site, players)
      const host = await hostOf(players)
      const narrow = players.find((one) => (one === host) === (role === "host"))!
      const others = players.filter((one) => one !== narrow)
      narrow.home.setRate(kbitPerSecond)
      await sleep(15_000)
      const counts = others.map((one) => latest(one).count)
      await sleep(15_000)
      assert.ok(others.every((one, at) => latest(one).count > counts[at]!), "the others have stopped")
      narrow.home.setRate(null)
      await playing(players)
      checkHistory(players)
    }
  )
})
