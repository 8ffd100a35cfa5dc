/** Lone tabs and hidden tabs. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { sleep } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { checkHistory, latest, type Player, playing } from "./ledger.ts"
import { gather } from "./ledgerTabs.ts"
import { insecureHost } from "./tabs.ts"

describe.skipIf(findChromium() === null)("tabs (skipped without Chromium)", () => {
  test("a hidden tab on a computer keeps hosting although its timers are throttled", async () => {
    const { players } = await gather(2)
    const [host] = players as [Player, Player]
    const { epoch } = latest(host)
    await host.tab.setHidden(true)
    const timersMs = (): Promise<number> =>
      host.tab.page.evaluate(async () => {
        const beganMs = performance.now()
        for (let i = 0; i < 4; i++) await new Promise((done) => setTimeout(done, 10))
        return performance.now() - beganMs
      })
    let isThrottled = false
    for (let tries = 0; tries < 200 && !isThrottled; tries++) {
      isThrottled = await timersMs() > 2_000 || await sleep(100).then(() => false)
    }
    assert.ok(isThrottled, "the browser does not throttle hidden tabs")
    await playing(players)
    assert.deepEqual([latest(host).hosts, latest(host).epoch], [true, epoch])
    checkHistory(players)
  })

  test.each(["127.0.0.1", insecureHost])(
    "a lone tab at %s keeps its node, match and seat to itself",
    async (host) => {
      const { link, open, players } = await gather(1, { host })
      const [ada] = players as [Player]
      assert.equal(await ada.tab.page.evaluate("isSecureContext"), host !== insecureHost)
      const nodeOf = ({ tab }: Player) => tab.page.evaluate("room.connection.node")
      const node = await nodeOf(ada)
      await ada.tab.page.reload()
      await playing(players)
      await ada.tab.page.close()
      await open(link, {}, ada)
      await playing(players)
      assert.equal(await nodeOf(ada), node)

      // Over plain HTTP, Chromium may not use loopback for WebRTC, and the machine may have no other interface.
      if (host === insecureHost) return checkHistory(players)

      // Like a duplicated tab, a window that a page opens starts with a copy of its sessionStorage.
      const [copy] = await Promise.all([
        ada.tab.page.waitForEvent("popup"),
        ada.tab.page.evaluate("void open(location.href)")
      ])
      await copy.waitForFunction("window.room", null, { polling: 100 })
      assert.notEqual(await copy.evaluate("room.connection.node"), node)
      assert.notEqual(await copy.evaluate("room.seat"), latest(ada).seat)
      checkHistory(players)
    }
  )
})
