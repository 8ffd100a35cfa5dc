/** The inspector's panels and controls, in development and as the console of a live server. */
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, expect, test } from "vitest"
import { connectRooms } from "../../../src/server/index.ts"
import { figure, Lan, Run, temporaryDirectory } from "../process/nodes.ts"
import { barriers } from "./axe.ts"
import { browsing, comes } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { desktop, press, startInspector } from "./inspector.ts"
import { markup, markupName, notesProject } from "./inspectorProject.ts"
import { edit } from "./templateProject.ts"

const tab = (page: Page, name: string) => page.getByRole("tab", { name }).click()
const follow = (page: Page, name: string) => page.getByRole("link", { name, exact: true }).click()
const row = (page: Page, name: string | RegExp) => page.getByRole("treeitem", { name })

const send = async (page: Page, kind: string, fields: Record<string, string> = {}) => {
  await tab(page, "Send")
  await page.getByLabel("Kind of action").selectOption({ label: kind })
  for (const [name, text] of Object.entries(fields)) await page.getByLabel(name, { exact: true }).fill(text)
  await press(page, "Send the action")
}

/** Waits for markup to appear as text, and checks that none has become an element. */
const showsAsText = async (page: Page, selector: string, text = "<img id=x") => {
  await page.locator(selector, { hasText: text }).first().waitFor()
  expect([await page.locator("#x").count(), await page.title()]).toEqual([0, "hostless inspector"])
}

const isAccessible = async (page: Page, name: string) => {
  for (const [colorScheme, size] of [["dark", { width: 390, height: 844 }], ["light", desktop.viewport]] as const) {
    await page.emulateMedia({ colorScheme })
    await page.setViewportSize(size)
    await page.screenshot({ path: `test-results/inspector-${name}-${colorScheme}.png`, fullPage: true })
    expect.soft(await barriers(page, name)).toEqual([])
    expect.soft(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(size.width)
  }
}

describe.skipIf(findChromium() === null)("the inspector (skipped without Chromium)", () => {
  const { open } = browsing({ webgl: false })

  test("keeps markup as text, and stays responsive with 20,000 moving objects", async () => {
    const { page } = await open(await startInspector(notesProject()), desktop)
    await showsAsText(page, ".frame h3", markupName)
    await send(page, "refuse")
    await showsAsText(page, ".notices p")
    await send(page, "chat", { text: markup })
    await page.getByRole("option", { name: "<img id=x" }).click()
    await showsAsText(page, ".changes ins")
    await press(page, "Show the present")
    await tab(page, "Views")
    await showsAsText(page, "h4", markupName)
    await showsAsText(page, ".tree")
    await tab(page, "Performance")
    await showsAsText(page, "td", markupName)
    await page.getByRole("row", { name: /moves\.chat.* ms/ }).waitFor()
    await tab(page, "State")
    await row(page, "notes:").press("ArrowRight")
    await showsAsText(page, ".tree .key", markup)

    // The page's own CPU time does not depend on the machine's load.
    const session = await page.context().newCDPSession(page)
    await session.send("Performance.enable", { timeDomain: "threadTicks" })
    const busyMs = async () =>
      1000 * (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration")!.value
    await send(page, "grow", { length: "20000" })
    await tab(page, "State")
    for (const name of ["things: (20,000)", "[10000 … 19999]", "[19900 … 19999]", "19999:"]) {
      await row(page, name).click()
    }
    const x = page.locator("[aria-level='5']").last()
    const [beforeMs, seen] = [await busyMs(), new Set([await x.textContent()])]
    await comes("five updates", async () => seen.add(await x.textContent()).size > 5)
    const updateMs = (await busyMs() - beforeMs) / 5
    figure("CPU time for an update of 20,000 objects", updateMs)
    expect(updateMs).toBeLessThan(500)
    expect(await page.locator("*").count()).toBeLessThan(5000)
    await page.keyboard.press("k")
    await page.getByRole("button", { name: "Play on" }).waitFor()
  })

  test("takes a player offline, skips to the deadline, adds a bot and crashes the host", async () => {
    const { page } = await open(await startInspector(notesProject()), desktop)
    await page.getByTitle("Seat 1").waitFor()
    await press(page, "Add a player")
    await page.getByTitle("Seat 2").waitFor()
    const [first, second] = [0, 1].map((at) => page.locator("iframe").nth(at).contentFrame())
    await page.getByLabel("Lag").first().selectOption("200")
    await page.getByLabel("Offline").last().check()
    await press(page, "Skip to the deadline")
    await first.getByText("time is up").waitFor()
    expect(await second.locator("p").first().textContent()).toBe("")
    await page.getByLabel("Offline").last().uncheck()
    await second.getByText("time is up").waitFor()

    await press(page, "Add a bot")
    await tab(page, "Views")
    await page.locator(".badge", { hasText: "bot" }).waitFor()
    await press(page, "Crash the host")
    await page.getByText("Another node takes over").waitFor()
    await send(page, "chat", { text: "still here" })
    for (const frame of [first, second]) await frame.getByText("time is up,still here").waitFor()
    await page.getByLabel("Remove the player").last().click()
    await page.getByRole("option", { name: "As seat 2" }).waitFor({ state: "detached" })
  })

  test("opens a failure at its line, and runs the move once it is fixed", async () => {
    const project = notesProject()
    const { page } = await open(await startInspector(project), desktop)
    const frame = page.frameLocator("iframe")
    await send(page, "chat", { text: "hello" })
    await frame.getByText("hello").waitFor()
    await press(frame, "Fail")
    await tab(page, "Failures")
    await showsAsText(page, ".failures")
    await press(page, "Open in the app")
    await showsAsText(page, ".source [aria-current]", "throw new Error(markup)")
    await frame.locator("vite-error-overlay").waitFor({ state: "detached" })
    await isAccessible(page, "failure")
    edit(join(project, "game.ts"), "state.chat.push(text)),\n    grow", "state.chat.broken(text)),\n    grow")
    await page.locator(".failure h3", { hasText: "moves.chat failed" }).waitFor()
    await page.getByText("before they reach the recorded failure of moves.fail").waitFor()
    edit(join(project, "game.ts"), "chat.broken", "chat.push")
    await page.locator(".failure h3", { hasText: "moves.fail failed" }).waitFor()
    edit(join(project, "game.ts"), /.*throw new Error\(markup\)/, "")
    await page.getByText("no longer fails").waitFor()
    await press(page, "Run the event again")
    await frame.getByText("hello,mended").waitFor()
  })

  test("still shows a recorded failure once an earlier one is fixed", async () => {
    const project = notesProject()
    const rules = join(project, "game.ts")
    const { page } = await open(await startInspector(project), desktop)
    const frame = page.frameLocator("iframe")
    await send(page, "chat", { text: "hello" })
    await frame.getByText("hello").waitFor()
    await press(frame, "Fail")
    await tab(page, "Failures")
    await showsAsText(page, ".failures")
    edit(rules, /chat\.push(\(text\)\),\n[^]*)\(\{ chat \}\),/, `chat.broken$1({ chat: [...chat, "edited"] }),`)
    await frame.getByText("hello,edited").waitFor()
    await press(page, "Open in the app")
    await page.locator(".failure h3", { hasText: "moves.chat failed" }).waitFor()
    edit(rules, "chat.broken", "chat.push")
    await page.locator(".failure h3", { hasText: "moves.fail failed" }).waitFor()
  })

  test("finds, inspects, repairs and deletes the rooms of a live server", async () => {
    const [project, token] = [notesProject(), "the-operators-backend-token"]
    const files = ["--game", join(project, "game.ts"), "--server", join(project, "server.js")]
    const { url } = await new Lan().start({
      command: ["serve", ...files, "--data-dir", temporaryDirectory(), "--backend-token", token]
    })
    const rooms = connectRooms({ url, token })
    const { id } = await rooms.create({ seats: [{ account: "ada", name: markupName }, { account: markup }] })
    const other = await rooms.create({ seats: [{ account: "bo" }] })
    const inspect = new Run(["inspect", url, "--headless", "--http-port", "0"], { GAME_BACKEND_TOKEN: token })
    const { page } = await open(await inspect.inspector(), desktop)
    const finds = async (found: string) => {
      await press(page, "Find")
      await comes("only that room", async () => (await page.locator("td a code").allTextContents()).join() === found)
    }
    await showsAsText(page, "td")
    await isAccessible(page, "rooms")
    await page.getByLabel("Account").fill("bo")
    await finds(other.id)
    await page.getByLabel("Room id").fill(id)
    await finds(id)
    await follow(page, id)
    await follow(page, "API")
    await follow(page, "send")
    for (const text of ["hello", "jam"]) {
      await page.getByLabel("text").fill(text)
      await press(page, "Call send")
      await row(page, "isRepeat: false").waitFor()
    }
    await isAccessible(page, "api")

    await comes("the suspension", async () => (await rooms.list({ status: "suspended" })).rooms.length > 0)
    await follow(page, "Rooms")
    await page.getByLabel("Status").selectOption("suspended")
    await finds(id)
    await page.getByRole("link", { name: "step has failed" }).waitFor()
    await follow(page, id)
    await showsAsText(page, ".failure")
    expect(await page.getByRole("button", { name: /Pause|Play on|Crash/ }).count()).toBe(0)
    await page.getByRole("option", { name: "hello" }).click()
    await row(page, `chat: (1) ["hello"]`).waitFor()
    await isAccessible(page, "live")
    const [failure] = await Promise.all([page.waitForEvent("download"), press(page, "Download the file")])
    expect(failure.suggestedFilename()).toBe(`${id}-step.hostless-recording`)

    const state = { chat: ["repaired"], notes: {}, things: [] }
    await follow(page, "Resume…")
    await page.getByLabel("Include state").check()
    await page.getByRole("textbox", { name: "state" }).fill(JSON.stringify(state))
    await press(page, "Call resume")
    await press(page, "Yes, resume")
    await row(page, "isRepeat: false").waitFor()
    await follow(page, "export")
    const [exported] = await Promise.all([page.waitForEvent("download"), press(page, "Call export")])
    await follow(page, "delete")
    for (const key of ["Escape", "Enter"]) {
      await press(page, "Call delete")
      await page.keyboard.press(key)
      await page.locator("dialog").waitFor({ state: "detached" })
    }
    await press(page, "Call delete")
    await press(page, "Yes, delete")
    await row(page, "existed: true").waitFor()
    await follow(page, "import")
    await page.getByLabel("file").setInputFiles(await exported.path())
    await press(page, "Call import")
    await row(page, "isRepeat: false").waitFor()
    expect((await rooms.read(id)).state).toEqual(state)
  })
})
