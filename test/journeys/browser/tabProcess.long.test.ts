/** Two tabs and a Node process in one game. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { eventually, Lan, sleep, temporaryDirectory } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { buildLedger, checkHistory, hostOf, latest, ledgerFile, type Player, playing, startPlayers } from "./ledger.ts"
import { serveStatic, startRelay } from "./tabs.ts"

/** Longer than a LAN node keeps a seat, and than any link lingers. */
const awayMs = soaked(15_000, 60_000)

describe.skipIf(findChromium() === null)("tabs and a Node process (skipped without Chromium)", () => {
  test("each can host and die, and the process keeps the game while all tabs are closed", async () => {
    const open = await startPlayers()
    const ada = await open(await serveStatic(await buildLedger((await startRelay()).url)))
    await playing([ada])
    const link = ada.tab.page.url()
    const tabs = [ada, await open(link)]
    await playing(tabs)

    const lan = new Lan()
    const options = {
      command: ["play", ledgerFile, "--headless"],
      cluster: "web",
      args: ["--join", link, "--data-dir", temporaryDirectory()]
    }
    let process = await lan.start(options)
    const untilRole = (role: string) =>
      eventually(`the process to be a ${role}`, async () => (await process.tryStatus())?.role === role || null, {
        timeoutMs: 120_000
      })
    const close = async (player: Player): Promise<void> => {
      await player.tab.page.close()
      await untilRole("host")
    }
    await untilRole("peer")
    await playing(tabs)
    assert.equal(await hostOf(tabs), ada)

    const takeTurns = async (): Promise<void> => {
      // The process is preferred to the other tab.
      await close(ada)
      await open(link, {}, ada)
      await playing(tabs)

      await process.kill()
      await playing(tabs)
      const host = await hostOf(tabs)
      process = await lan.start(options)
      await untilRole("peer")
      await playing(tabs)
      assert.equal(await hostOf(tabs), host)
    }

    const closeAll = async (): Promise<void> => {
      const host = await hostOf(tabs)
      await close(host)
      // Both players share one browser, which gives a new tab the seat of the tab that closed last.
      const last = tabs.find((one) => one !== host)!
      await playing([last])
      await last.tab.page.close()
      const { tick } = latest(last)
      await sleep(awayMs)
      await open(link, {}, last)
      await playing([last])
      assert.ok(!latest(last).hosts && latest(last).tick > tick + 60, "the process has not kept the game running")
    }

    for (const phase of [takeTurns, closeAll]) await phase()
    checkHistory(tabs)
  })
})
