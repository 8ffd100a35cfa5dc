/** The steps of "Fix a failure from production" in docs/debugging.md, with real runners and players in Chromium. */
import { cpSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { assert, it, onTestFinished } from "vitest"
import { bug, devProject, fix, game, printed, runVite } from "../inspector/devProject.ts"
import { relaxed } from "../process/machine.ts"
import { Lan, RealNode, Run, run, temporaryDirectory } from "../process/nodes.ts"
import { hasPostgres, postgres } from "../process/postgres.ts"
import { ready } from "../process/runnerErasure.ts"
import { findChromium, launch } from "./chromium.ts"

const backend = { GAME_BACKEND_TOKEN: "a-backend-token-of-sufficient-length" }

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).first().click()

it.skipIf(findChromium() === null || !hasPostgres)(
  "a room that a bug has suspended on runners is debugged and continues",
  async () => {
    const [production, release, local, lan] = [devProject(), devProject(), devProject(), new Lan()]
    writeFileSync(join(release, "game.ts"), game.replace(bug, fix))
    // The fixed release needs only its rules, and building them now keeps the cluster from starving later.
    writeFileSync(join(release, "main.js"), "")
    for (const project of [production, release]) assert.equal((await runVite(project, ["build"]).end(240_000)).code, 0)
    const [rules, hooks] = [join(production, "out/game.js"), join(production, "out/server.js")]
    const vite = runVite(local, ["--host", "127.0.0.1"])
    const files = ["--game", rules, "--server", hooks, "--http-port", "0"]
    const start = (address: string, ...args: ReadonlyArray<string>) =>
      new RealNode(address, address, [...args, ...files, "--ip", address], { ...relaxed(), ...backend }).up()
    const addresses = [lan.nextAddress(), lan.nextAddress(), lan.nextAddress()]
    const { url: database } = await postgres()
    const runner = (address: string) => start(address, "runner", "--storage", database)
    const runners = await Promise.all(addresses.map(runner))
    const gateway = await start(
      lan.nextAddress(),
      "gateway",
      "--storage",
      database,
      "--peer",
      addresses[0],
      "--app",
      join(production, "dist")
    )
    await ready(gateway, ...runners)
    const inspect = ["inspect", gateway.url, "--headless"]
    const refused = await run(inspect, { GAME_BACKEND_TOKEN: "another-token-of-sufficient-length" })
    assert.deepEqual([refused.code, refused.stdout], [1, ""])
    assert.include(refused.stderr, "The backend token is wrong")
    const address = await new Run(inspect, backend).inspector()

    const browser = await launch()
    onTestFinished(() => browser.close())
    const open = async (url: string): Promise<Page> => {
      const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
      page.setDefaultTimeout(90_000)
      await page.goto(url)
      return page
    }
    const ada = await open(gateway.page.replace("#", "?user=ada#"))
    await ada.getByText("ada in seat 1").waitFor()
    const bo = await open(gateway.page.replace("#", "?user=bo#"))
    await bo.getByText("bo in seat 2").waitFor()
    await press(ada, "Pick 2")
    await bo.getByText("total 20.").waitFor()
    await press(bo, "Pick 0")
    await ada.getByText("suspended, total 20.").waitFor()

    const operator = await open(address)
    await operator.getByRole("combobox", { name: "Status" }).selectOption("suspended")
    await press(operator, "Find")
    await operator.getByRole("link", { name: "table" }).click()
    await operator.getByRole("region", { name: "Failure" }).getByText("reading 'points'").first().waitFor()
    const [download] = await Promise.all([operator.waitForEvent("download"), press(operator, "Download the file")])
    const file = join(temporaryDirectory(), download.suggestedFilename())
    await download.saveAs(file)
    const rewound = await fetch(`${address}api/dev/seek`, { method: "POST", body: `{"id":"table","at":1}` })
    assert.equal((await rewound.json()).reason, "unsupported")
    await operator.close()

    const developer = await open(await printed(vite, "Inspector:"))
    const frame = (at: number) => developer.locator("iframe").nth(at).contentFrame()
    await frame(0).getByText("total 0.").waitFor()
    await developer.getByRole("heading", { name: "Player 1" }).waitFor()
    await developer.getByLabel("Load a file").setInputFiles(file)
    await frame(0).getByText(/ada in seat 1 .* total 20\./).waitFor()
    await frame(1).getByText(/bo in seat 2 .* total 20\./).waitFor()
    assert.include(await developer.locator(".source [aria-current]").innerText(), bug)
    writeFileSync(join(local, "game.ts"), game.replace(bug, fix))
    await developer.getByText("no longer fails").waitFor()
    await press(developer, "Run the event again")
    await press(developer, "Play on")
    await developer.getByRole("button", { name: "Pause", exact: true }).waitFor()
    await frame(1).getByText(/bo in seat 2 .* connected/).waitFor()
    await frame(1).getByText("Pick 2").click()
    await frame(0).getByText("total 40.").waitFor()
    await developer.close()
    await vite.kill()

    cpSync(join(release, "out"), join(production, "out"), { recursive: true })
    for (const old of runners) {
      old.signal("SIGTERM")
      await old.end(60_000)
      await ready(await runner(old.address))
    }
    await bo.getByText("bo in seat 2 of table, connected, total 20.").waitFor()
    await press(bo, "Pick 1")
    await ada.getByText("ada in seat 1 of table, connected, total 30.").waitFor()
  }
)
