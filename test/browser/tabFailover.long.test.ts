// @duration 240 s
/** The hosting tab goes away in every way that a tab can. `TAB_TRIALS` sets the trials of each kind. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { figure, sleep } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import {
  buildLedger,
  checkHistory,
  hostOf,
  latest,
  longestGapMs,
  type Player,
  playing,
  startPlayers,
  until
} from "./ledger.ts"
import { insecureHost, serveStatic, startRelay } from "./tabs.ts"

const trials = Number(process.env["TAB_TRIALS"] ?? (process.env["LONG_SLICE"] === undefined ? 20 : 2))

/** Starts a game in one tab, and joins it with `count - 1` more. */
const gather = async (count: number, { host = "127.0.0.1", isPhone = false } = {}) => {
  const site = await buildLedger("--relay", (await startRelay()).url)
  const open = await startPlayers()
  const players = [await open(await serveStatic(site, host), { isPhone })]
  await playing(players)
  const link = players[0]!.tab.page.url()
  while (players.length < count) {
    players.push(await open(link, { isPhone }))
    await playing(players)
  }
  return { players, link, open }
}

describe.skipIf(findChromium() === null)("tabs (skipped without Chromium)", () => {
  test.each(["closed", "reloaded", "hidden", "killed"] as const)("lose nothing when the host is %s", async (fault) => {
    const { link, open, players } = await gather(3, { isPhone: fault === "hidden" })
    assert.ok(players[0]!.seen.every(({ hosts }, at) => hosts || at < 5), "a newcomer took over")
    const gapsMs: Array<number> = []
    for (let trial = 0; trial < trials; trial++) {
      const victim = await hostOf(players)
      const others = players.filter((one) => one !== victim)
      const { page, pid, setHidden } = victim.tab
      const renderer = fault === "killed" ? await pid() : 0
      const [sinceMs, { epoch }] = [Date.now(), latest(victim)]
      if (fault === "closed") await page.close()
      else if (fault === "reloaded") await page.reload()
      else if (fault === "hidden") await setHidden(true)
      else process.kill(renderer, "SIGKILL")
      await until("a new host", () => others.every((one) => latest(one).epoch > epoch))
      await playing(others)
      gapsMs.push(Math.max(...others.map((one) => longestGapMs(one, sinceMs))))
      if (fault === "hidden") await playing(players).then(() => setHidden(false))
      if (fault === "killed") await page.close()
      if (fault === "closed" || fault === "killed") await open(link, {}, victim)
      await playing(players)
      checkHistory(players)
    }
    figure(`longest pause with the host ${fault}, p50`, gapsMs.sort((a, b) => a - b)[Math.floor(trials / 2)]!)
  })

  test("eight tabs share one history", async () => {
    const { players } = await gather(8)
    const before = players.map(latest)
    await until("300 ticks", () => players.every((one, at) => latest(one).tick >= before[at]!.tick + 300))
    const rates = players.map(latest).map(({ atMs, tick }, at) =>
      1_000 * (tick - before[at]!.tick) / (atMs - before[at]!.atMs)
    )
    figure("ticks per second in the slowest of eight tabs", Math.min(...rates), "Hz")
    checkHistory(players)
  })

  test("all tabs close, and the first to return continues the match for the others", async () => {
    const { link, open, players } = await gather(2)
    // The last tab to close holds the end of the match, and is the first whose slot is reused.
    for (const { tab } of players) await tab.page.close()
    const [ada, bo] = players as [Player, Player]
    await playing([await open(link, {}, bo)])
    await playing([bo, await open(link, {}, ada)])
    checkHistory(players)
  })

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
