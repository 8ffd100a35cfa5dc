/** What a developer does in the inspector. */
import { join } from "node:path"
import type { FrameLocator, Locator, Page } from "playwright-core"
import { onTestFinished } from "vitest"
import { eventually, node, Run } from "../process/nodes.ts"
import { comes } from "./browsing.ts"
import { type AppTemplate, script } from "./scriptedTemplates.ts"
import { copyTemplate } from "./templatePages.ts"
import { crash } from "./templateProject.ts"

export const desktop = { viewport: { width: 1440, height: 900 } }

export const press = (within: Page | FrameLocator | Locator, name: string): Promise<void> =>
  within.getByRole("button", { name, exact: true }).click()

/** Starts Vite, and returns the inspector's address from its output. */
export const startInspector = (project: string): Promise<string> => {
  const launcher = ["setsid", node, join(project, "node_modules/vite/bin/vite.js"), project] as const
  const vite = new Run(["--host", "127.0.0.1", "--port", "0"], { NO_COLOR: "1" }, launcher)
  onTestFinished(() => crash(vite))
  return eventually("the inspector's link", async () => /http:\S+inspector\S*/.exec(vite.stdout)?.[0] ?? null)
}

export const inspectTemplate = (template: AppTemplate): Promise<string> =>
  startInspector(script(template, copyTemplate(template)))

/** Seats each player in a frame, and starts the match. */
export const startMatch = async (page: Page, names: ReadonlyArray<string>): Promise<ReadonlyArray<FrameLocator>> => {
  const frames = names.map((_, at) => page.locator("iframe").nth(at).contentFrame())
  for (const [at, name] of names.entries()) {
    if (at > 0) await press(page, "Add a player")
    await frames[at].getByRole("textbox", { name: "Your name" }).fill(name)
    await page.keyboard.press("Enter")
    await page.getByRole("heading", { name }).waitFor()
  }
  for (const frame of frames) await press(frame, "Ready")
  return frames
}

export const handsIn = (frames: ReadonlyArray<FrameLocator>): Promise<Array<Array<string | null>>> =>
  Promise.all(frames.map((frame) => frame.locator(".hand .card").evaluateAll((all) => all.map((one) => one.ariaLabel))))

/** The players of `cards` draw in turn. Returns their hands after each move. */
export const drawCards = async (frames: ReadonlyArray<FrameLocator>, moves: number) => {
  for (const frame of frames) await frame.locator(".hand .card").first().waitFor()
  const history = [await handsIn(frames)]
  for (let move = 0; move < moves; move++) {
    await press(frames[move % frames.length], "Draw a card")
    await comes("the drawn card", async () => (await handsIn(frames)).flat().length > history[move].flat().length)
    history.push(await handsIn(frames))
  }
  return history
}
