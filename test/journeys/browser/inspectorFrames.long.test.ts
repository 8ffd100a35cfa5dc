/** An app with accounts in frames such as the inspector makes. */
import { assert, it, onTestFinished } from "vitest"
import type { FramePlayer } from "../../../src/protocol/InspectorServer.ts"
import { devProject, printed, runVite } from "../inspector/devProject.ts"
import { findChromium, launch } from "./chromium.ts"

it.skipIf(findChromium() === null)("each frame is a player with its own storage and connection", async () => {
  const inspector = await printed(runVite(devProject(), ["--host", "127.0.0.1"]), "Inspector:")
  const browser = await launch()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  page.setDefaultTimeout(90_000)
  await page.route("**/@hostless/inspector/**/*.js", (route) => route.abort())
  await page.goto(inspector)
  await page.evaluate(`reports = {}; addEventListener("message", ({ data }) => reports[data.id] = data)`)
  const show = (id: string, given: Partial<FramePlayer> = {}, src = "/") =>
    page.evaluate(([player, address]) => {
      const frame = document.getElementById(player.id) ??
        Object.assign(document.createElement("iframe"), { id: player.id, name: player.id, src: address })
      frame.dataset["hostless"] = JSON.stringify(player)
      if (!frame.isConnected) document.body.prepend(frame)
    }, [{ id, room: "main", name: id, account: `player-${id}`, lagMs: 0, isOffline: false, ...given }, src] as const)
  const sees = (id: string, text: string) => page.frameLocator(`#${id}`).getByText(text).waitFor()
  const within = (id: string, code: string) => page.frame(id)!.evaluate(code)

  await show("a")
  await sees("a", "player-a in seat 1 of main")
  await show("b", {}, "/?tabs&user=ada")
  await sees("b", "player-b in seat 2 of main")
  await show("c", { room: null, account: null }, "/?user=ada")
  await sees("c", "ada in seat 1 of table")
  await page.frame("a")!.goto(new URL("/", inspector).href)
  await sees("a", "player-a in seat 1 of main")
  assert.deepEqual(await within("a", "({ ...localStorage })"), { visits: "2" })
  assert.deepEqual(await within("b", "({ ...localStorage })"), { visits: "1" })
  assert.equal(await page.evaluate("localStorage.length"), 0)
  assert.include(await page.evaluate("reports.b"), { room: "main", seat: 2, error: null })

  await show("a", { lagMs: 1_000 })
  assert.isAbove(
    Number(await within("a", "began = Date.now(); room.moves.pick(1).then(() => Date.now() - began)")),
    990
  )
  await show("a", { isOffline: true })
  await sees("a", "reconnecting, total 10.")
  await within("b", "room.moves.pick(2)")
  await sees("b", "total 30.")
  await sees("a", "reconnecting, total 10.")
  await show("a")
  await sees("a", "seat 1 of main, connected, total 30.")

  const crashed = await fetch(`${inspector}api/local/crash`, { method: "POST" })
  assert.deepEqual(await crashed.json(), { killed: "node-1" })
  await within("a", "room.moves.pick(1)")
  await sees("b", "player-b in seat 2 of main, connected, total 40.")
  await within("b", "room.moves.pick(1)")

  await page.locator("#b").evaluate((frame) => frame.dispatchEvent(new Event("hostless-leave")) && frame.remove())
  await page.frame("a")!.waitForFunction("room.players.length === 1")
})
