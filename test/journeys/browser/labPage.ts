/** The lab's page, as tests use it. */
import { readFileSync } from "node:fs"
import type { Page } from "playwright-core"
import { Run } from "../process/nodes.ts"

/** Its address. */
export const startLab = (): Promise<string> => new Run(["lab", "--headless", "--http-port", "0"]).firstLine()

/** Waits until it shows the moment that it was sent to. */
export const arrived = (page: Page): Promise<void> => page.locator("[aria-busy=false]").waitFor()

export const saved = async (page: Page, what: string): Promise<{ readonly path: string; readonly text: string }> => {
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByLabel("Save").selectOption(what)])
  const path = await download.path()
  return { path, text: readFileSync(path, "utf8") }
}
