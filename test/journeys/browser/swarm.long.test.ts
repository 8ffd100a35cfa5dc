/** The page of the `swarm` template. It counts frames, not milliseconds. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import type { BrowserContextOptions, Page } from "playwright-core"
import { describe, onTestFinished, test } from "vitest"
import type game from "../../../program/templates/swarm/game.ts"
import type { Room } from "../../../src/browser/client/index.ts"
import { relaxed } from "../process/machine.ts"
import { Lan } from "../process/nodes.ts"
import { barriers } from "./axe.ts"
import { comes } from "./browsing.ts"
import { findChromium, launch } from "./chromium.ts"
import { script } from "./scriptedTemplates.ts"
import { press } from "./tabs.ts"
import { buildApp, copyTemplate, sitDown } from "./templatePages.ts"
import { edit } from "./templateProject.ts"

/** The first frame after a key went down. */
interface Response {
  readonly key: string
  /** How far the shoal has moved on the canvas since the previous frame. */
  readonly moved: number
  readonly isConfirmed: boolean
  /** Whether the host has stalled for so long that the picture's clock may have stopped. */
  readonly waiting: boolean
}

declare const room: Room<typeof game>
declare const seen: { responses: Array<Response>; isAtRest: boolean }

/** Serves the project, and returns a function that opens its page, with the room exposed and a round trip of 150 ms. */
const serve = async (project: string) => {
  const main = join(project, "src/main.ts")
  edit(main, "connect, ", "connect, simulateNetwork, ")
  edit(main, "showHud(room)", "$&; simulateNetwork(room, { delay: 75 }); Object.assign(window, { room })")
  await buildApp(project)
  const command = ["serve", "--game", join(project, "game.ts"), "--app", join(project, "dist")]
  const [node, browser] = [await new Lan().start({ command, env: relaxed() }), await launch()]
  onTestFinished(() => browser.close())
  return async (options: BrowserContextOptions = {}): Promise<Page> => {
    const page = await browser.newPage({ viewport: { width: 320, height: 560 }, ...options })
    page.setDefaultTimeout(120_000)
    await page.goto(node.page)
    await page.locator("#join").waitFor()
    return page
  }
}

const until = (page: Page, holds: () => boolean): Promise<true> => comes(String(holds), () => page.evaluate(holds))

/** Runs in the page. The only text on the canvas is the name above the shoal. */
const observe = (): void => {
  Object.assign(window, { seen: { responses: [], isAtRest: false } })
  let [key, x, lastX] = ["", NaN, NaN]
  document.querySelector("canvas")!.getContext("2d")!.fillText = (_text, at) => x = at
  addEventListener("keydown", ({ code }) => key = code)
  room.onFrame(({ privateView, waiting }) => {
    const { me } = room.privateView!
    if (key !== "") seen.responses.push({ key, moved: x - lastX, isConfirmed: me.heading !== null, waiting })
    seen.isAtRest = [me, privateView!.me].every((own) => own.x === x && own.heading === null)
    key = ""
    lastX = x
  })
}

describe.skipIf(findChromium() === null)("the swarm template (skipped without Chromium)", () => {
  test("at 150 ms, the player's shoal responds in the next frame", async () => {
    const page = await (await serve(script("swarm", copyTemplate("swarm"))))()
    await sitDown(page, "Ada")
    await until(page, () => room.privateView !== null && room.connection.pingMs! >= 145)
    await page.evaluate(observe)
    for (let step = 0; step < 10; step++) {
      const key = step % 2 === 0 ? "ArrowLeft" : "ArrowRight"
      await until(page, () => seen.isAtRest)
      await page.keyboard.down(key)
      await until(page, () => !seen.isAtRest && room.privateView!.me.heading !== null)
      await page.keyboard.up(key)
    }
    const responses = await page.evaluate(() => seen.responses)
    const live = responses.filter(({ waiting }) => !waiting)
    assert.equal(responses.length, 10)
    assert.deepEqual(live.filter(({ key, moved }) => Math.sign(moved) !== (key === "ArrowLeft" ? -1 : 1)), [])
    assert.ok(live.some(({ isConfirmed }) => !isConfirmed), "every move was drawn only after its confirmation")
  })

  test("players steer and dash by mouse and touch, and one who is caught swims again", async () => {
    const project = script("swarm", copyTemplate("swarm"))
    // In so small a sea, the first player's huge shoal reaches everywhere.
    edit(join(project, "physics.ts"), /size: \d+,\s+plankton: \d+,\s+jellies: \d+/, "size: 40, plankton: 1, jellies: 0")
    edit(join(project, "game.ts"), "(1 + seat), seat))", "(1 + seat), seat, seat === 1 ? 500 : 10))")
    const open = await serve(project)
    const [ada, bo] = [await open({ colorScheme: "dark" }), await open({ hasTouch: true, isMobile: true })]
    await sitDown(ada, "Ada")
    await ada.locator("#scores .self").waitFor()
    await ada.mouse.move(20, 280)
    await ada.mouse.down()
    await until(ada, () => room.privateView!.me.heading === 32 && room.privateView!.me.dash)
    await ada.mouse.up()
    assert.deepEqual([...await barriers(ada, "play"), ...await barriers(bo, "start")], [])

    await sitDown(bo, "Bo")
    await bo.getByRole("heading", { name: "Caught by Ada" }).waitFor()
    await ada.evaluate(() => room.leave())
    await press(bo, "Swim again")
    await bo.getByText("Rank 1 of 1").waitFor()
    const touch = await bo.context().newCDPSession(bo)
    const { x, y } = (await bo.getByRole("button", { name: "Dash" }).boundingBox())!
    const [stick, button] = [{ id: 0, x: 80, y: 300 }, { id: 1, x: x + 40, y: y + 40 }]
    await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [stick, button] })
    await touch.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [{ ...stick, y: 350 }, button] })
    await until(bo, () => room.privateView!.me.heading === 16 && room.privateView!.me.dash)
    await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] })
    await until(bo, () => room.privateView!.me.heading === null && !room.privateView!.me.dash)
  })
})
