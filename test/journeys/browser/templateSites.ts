/** Templates as a user gets them, built into static sites by the installed package and opened in three tabs. */
import { join as path } from "node:path"
import type { Page } from "playwright-core"
import { complete } from "../process/commands.ts"
import { configure, entered, serveStatic, startBrowser, startGame, type Tab, timeouts } from "./tabs.ts"

const names = ["Ada", "Bo", "Cleo"]

/** `greet` fills in the form that an app shows before it connects. */
export const inThreeTabs = async (project: string, greet = async (_page: Page, _name: string): Promise<void> => {}) => {
  await complete(project, "npm", "run", "build:web")
  const site = path(project, "dist-web")
  // No bot may move for a player whose tab is closed.
  configure(site, { timeouts: { ...timeouts, dropAfterMs: 600_000 } })
  const open = await startBrowser()
  const tabs: Array<Tab> = []
  let link = await serveStatic(site)
  for (const name of names) {
    const tab = await open(link)
    await greet(tab.page, name)
    if (tabs.push(tab) === 1) link = await startGame(tab.page)
    await entered(tab.page)
  }
  return {
    link,
    open,
    pages: tabs.map(({ page }) => page) as [Page, Page, Page],
    errors: () => tabs.flatMap(({ errors }) => errors)
  }
}
