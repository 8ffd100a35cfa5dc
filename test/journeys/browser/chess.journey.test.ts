/** A bug in the rules costs one move, on every kind of deployment. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import type { Page } from "playwright-core"
import { assert, describe, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/index.ts"
import { slow } from "../../setup/slow.ts"
import { complete } from "../process/commands.ts"
import { projectWith } from "../process/gameFile.ts"
import { keptSeats } from "../process/journey.ts"
import { relaxed } from "../process/machine.ts"
import { eventually, Lan, node, program, RealNode, temporaryDirectory, untilAll } from "../process/nodes.ts"
import { hasPostgres, postgres } from "../process/postgres.ts"
import { findChromium } from "./chromium.ts"
import { configure, noSuspicion, press, serveStatic, startBrowser, timeouts } from "./tabs.ts"

const env = { ...relaxed(), ...keptSeats }
const timeoutMs = 120_000

const read = (name: string): string => readFileSync(new URL(`fixture/chess/${name}`, import.meta.url), "utf8")

const chessProject = (): string =>
  projectWith(
    { "package.json": `{ "type": "module" }`, "game.js": read("game.js"), "index.html": read("index.html") },
    "chess.js",
    "vite"
  )

interface Player {
  /** Resolves to "applied", or to the error's reason and message. */
  readonly send: (move: string) => Promise<string>
  readonly moves: () => Promise<ReadonlyArray<string>>
}

const untilShown = (players: ReadonlyArray<Player>, moves: ReadonlyArray<string>) =>
  Promise.all(
    players.map((player) =>
      eventually(`the moves [${moves}]`, async () => `${await player.moves()}` === `${moves}` || null, { timeoutMs })
    )
  )

const foolsMate = ["f3", "e5", "g4", "Qh4#"]

/** Each move follows one that is nonsense and one that is illegal. */
const playToMate = async (players: ReadonlyArray<Player>): Promise<void> => {
  for (const [at, move] of foolsMate.entries()) {
    const { send } = players[at % 2]!
    for (const illegal of ["Qh9", "O-O"]) {
      const result = await send(illegal)
      assert.match(result, /^refused: /)
      assert.notMatch(result, /Invalid move|your turn/)
    }
    assert.equal(await send(move), "applied")
  }
  await untilShown(players, foolsMate)
}

const playThrough = async (url: string, gameFile: string, hosts: ReadonlyArray<RealNode>): Promise<void> => {
  const game = (await import(pathToFileURL(gameFile).href)).default
  const enter = async (): Promise<Player> => {
    const room = await connect({ game, url, room: "match", timeoutMs, WebSocket: WebSocket as never })
    onTestFinished(room.close)
    return {
      send: (move) => room.moves.play(move).then(() => "applied", ({ message, reason }) => `${reason}: ${message}`),
      moves: async () => room.view.moves
    }
  }
  await playToMate([await enter(), await enter()])
  await eventually("the log", async () => hosts.find(({ stderr }) => stderr.includes("Invalid move: Qh9")) ?? null)
}

const playerIn = (page: Page): Player => ({
  send: (move) => page.evaluate(`room.moves.play("${move}").then(() => "applied", (e) => e.reason + ": " + e.message)`),
  moves: () => page.evaluate("room.view.moves")
})

const until = (page: Page, condition: string) => page.waitForFunction(condition, null, { polling: 100 })
const notice = (page: Page) => page.locator("[data-notice=fault]", { hasText: "paused because of an error" })

describe("a chess match survives illegal moves", () => {
  test("on a server", async () => {
    const gameFile = join(chessProject(), "game.js")
    const command = ["serve", "--game", gameFile]
    const server = await new Lan().launch({ command, args: ["--data-dir", temporaryDirectory()], env }).up()
    await playThrough(server.page, gameFile, [server])
  })

  slow(test.skipIf(!hasPostgres))("on runners (skipped without PostgreSQL)", async () => {
    const { url } = await postgres()
    const [lan, gameFile] = [new Lan(), join(chessProject(), "game.js")]
    const start = (ip: string, ...args: ReadonlyArray<string>) =>
      new RealNode(ip, ip, [...args, "--game", gameFile, "--http-port", "0", "--ip", ip], env).up()
    const ips = [1, 2, 3].map(() => lan.nextAddress())
    const all = await Promise.all([
      start(lan.nextAddress(), "gateway", "--storage", url, ...ips.flatMap((ip) => ["--peer", ip])),
      ...ips.map((ip) => start(ip, "runner", "--storage", url))
    ])
    await untilAll("a whole cluster", all, ({ sharding }) => sharding!.isReady && sharding!.runners.length === 3, {
      timeoutMs
    })
    await playThrough(all[0].page, gameFile, all)
  })

  test.skipIf(findChromium() === null)(
    "in tabs, which start again after a loop (skipped without Chromium)",
    async () => {
      const project = chessProject()
      await complete(project, node, program, "build", "./game.js")
      const site = join(project, "dist-web")
      // No tab fails here, so silence can only come from a busy machine.
      configure(site, { timeouts: { ...timeouts, ...noSuspicion } })
      const open = await startBrowser()
      const enter = async (link: string) => {
        const tab = await open(link)
        await until(tab.page, "window.room !== undefined")
        return tab
      }
      const white = await enter(await serveStatic(site))
      const tabs = [white, await enter(white.page.url())]
      const players = tabs.map(({ page }) => playerIn(page))

      for (const loop of ["wait", "analyse"]) {
        assert.equal(await players[0]!.send("e4"), "applied")
        assert.match(await players[1]!.send(loop), /^refused: /)
        for (const { page } of tabs) {
          await notice(page).waitFor()
          await until(page, `room.connection.status === "suspended"`)
        }
        await untilShown(players, ["e4"])
        await press(tabs[1]!.page, "Start again")
        for (const { page } of tabs) await notice(page).waitFor({ state: "detached" })
        await untilShown(players, [])
      }
      await playToMate(players)
      assert.deepEqual(tabs.flatMap(({ errors }) => errors), [])
    }
  )
})
