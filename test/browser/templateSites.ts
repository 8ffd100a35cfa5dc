/** Templates as a user gets them, built into static sites by the installed package and opened in three tabs. */
import { symlinkSync } from "node:fs"
import { join as path } from "node:path"
import type { Page } from "playwright-core"
import { beforeAll } from "vitest"
import { complete, quietly, sharedDirectory } from "../process/commands.ts"
import { node, program } from "../process/nodes.ts"
import { configure, entered, serveStatic, startBrowser, startGame, type Tab, timeouts } from "./tabs.ts"

const names = ["Ada", "Bo", "Cleo"]

/** Call this inside `describe`. The templates share one installation, so they must have the same dependencies. */
export const templateSites = (...templates: ReadonlyArray<string>) => {
  const directory = sharedDirectory()

  beforeAll(async () => {
    for (const template of templates) {
      await complete(directory, node, program, "new", template, "--template", template)
      const project = path(directory, template)
      if (template === templates[0]) await complete(project, "npm", ...quietly)
      else symlinkSync(path(directory, templates[0]!, "node_modules"), path(project, "node_modules"))
    }
  }, 600_000)

  /** `greet` fills in the form that an app shows before it connects. */
  return async (template: string, greet = async (_page: Page, _name: string): Promise<void> => {}) => {
    await complete(path(directory, template), "npm", "run", "build:web")
    const site = path(directory, template, "dist-web")
    configure(site, { timeouts })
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
      pages: tabs.map(({ page }) => page) as [Page, Page, Page],
      errors: () => tabs.flatMap(({ errors }) => errors)
    }
  }
}
