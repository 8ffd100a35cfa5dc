/** Tabs of separate browsers, which can find each other only at a relay. */
import { strict as assert } from "node:assert"
import { describe, onTestFinished, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { relaxed } from "../process/machine.ts"
import { eventually, Lan, untilAll } from "../process/nodes.ts"
import { relays } from "../process/relays.ts"
import { findChromium } from "./chromium.ts"
import { hasFirefox, launchFirefox } from "./firefox.ts"
import {
  buildLedger,
  checkHistory,
  hostOf,
  latest,
  ledgerFile,
  type Player,
  playing,
  startPlayers,
  until
} from "./ledger.ts"
import { paired, serveStatic, type Tab } from "./tabs.ts"

/** WebRTC needs no mDNS, and may use loopback, which Firefox allows only to pages that may use the microphone. */
const onHaltback = {
  "media.peerconnection.ice.loopback": true,
  "media.peerconnection.ice.obfuscate_host_addresses": false,
  "permissions.default.microphone": 1
}

const startFirefox = async () => {
  const browser = await launchFirefox(onHaltback)
  onTestFinished(() => browser.close())
  return async (url: string): Promise<Player> => {
    const page = await browser.newPage()
    const player: Player = { tab: { page, errors: [] } as unknown as Tab, seen: [] }
    // A console message for every view keeps Firefox's main thread too busy to serve its connections.
    await page.evaluateOnNewDocument(() => void Object.assign(globalThis, { viewsPerLog: 16 }))
    page.on("console", (line) => {
      if (line.type() === "debug") player.seen.push(...line.text().split("\n").map((view) => JSON.parse(view)))
    })
    page.on("pageerror", (error) => void player.tab.errors.push(String(error)))
    await page.goto(url)
    return player
  }
}

const linkOf = ({ tab }: Player): Promise<string> => tab.page.evaluate("room.link")

/** Closes the hosting tab, and returns the others once they play again. */
const closeHost = async (players: ReadonlyArray<Player>): Promise<ReadonlyArray<Player>> => {
  const host = await hostOf(players)
  const others = players.filter((one) => one !== host)
  await host.tab.page.close()
  await until("a new host", () => others.every((one) => latest(one).epoch > latest(host).epoch))
  await playing(others)
  return others
}

describe.skipIf(findChromium() === null)("separate browsers (skipped without Chromium)", () => {
  // The test with Firefox meets at `hostless meet`.
  const tried = Object.entries(relays).filter(([name]) => soaked(name !== "hostless meet", true))

  test.each(tried)("meet at %s, and do not miss it once they play", async (_name, startRelay) => {
    const relay = startRelay()
    const url = await serveStatic(await buildLedger(await relay.firstLine()))
    const [here, there] = [await startPlayers(), await startPlayers()]
    const players = [await here(url)]
    await playing(players)
    for (const open of [there, here]) players.push(await open(await linkOf(players[0]!)))
    await playing(players)
    const { epoch } = latest(players[0]!)

    await relay.kill()
    const { tick } = latest(players[0]!)
    await until("three more seconds of play", () => players.every((one) => latest(one).tick > tick + 180))
    assert.deepEqual(players.map((one) => latest(one).epoch), [epoch, epoch, epoch])
    await closeHost(players)
    checkHistory(players)
  })

  test.skipIf(!hasFirefox)("Firefox hosts and follows beside Chromium and Node (skipped without Firefox)", async () => {
    const url = await serveStatic(await buildLedger(await relays["hostless meet"]().firstLine()))
    const [inFirefox, inChromium] = [await startFirefox(), await startPlayers()]
    const founder = await inFirefox(url)
    await playing([founder])
    const link = await linkOf(founder)
    const guest = await inChromium(link)
    await playing([founder, guest])
    assert.equal(await hostOf([founder, guest]), founder)
    // Its last views must be checked too.
    await founder.tab.page.evaluate("globalThis.viewsPerLog = 1")
    await paired(founder.tab.page, 1)
    await closeHost([founder, guest])

    const returned = await inFirefox(link)
    await playing([guest, returned])
    const command = ["play", ledgerFile, "--headless", "--join", link]
    const node = new Lan().launch({ command, cluster: "lan", env: relaxed(4_000) })
    // Beside two browsers, loading the library can take longer than `up` allows.
    await eventually("the node to start", async () => node.stdout !== "" || !node.running || null, {
      timeoutMs: 180_000
    })
    await node.up()
    const isDirect = ({ peers }: { readonly peers: ReadonlyArray<{ readonly via?: unknown }> }) =>
      peers.filter(({ via }) => String(via ?? "") === "").length === 2
    await untilAll("direct links to both browsers", [node], isDirect, { timeoutMs: 90_000 })
    await playing([guest, returned])
    checkHistory([founder, guest, returned])
  })
})
