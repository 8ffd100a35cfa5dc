/** What a player does on the pages of the templates. */
import { cpSync, mkdirSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { complete, root } from "../process/commands.ts"
import { node, temporaryDirectory } from "../process/nodes.ts"
import { cached } from "./buildCache.ts"
import { press } from "./tabs.ts"

/** Copies the template, with this checkout's packages in place of an installation. Returns its directory. */
export const copyTemplate = (template: string): string => {
  const project = temporaryDirectory()
  const modules = join(project, "node_modules")
  cpSync(join(root, "program/templates", template), project, { recursive: true })
  mkdirSync(modules)
  symlinkSync(root, join(modules, "hostless"), "junction")
  for (const name of ["effect", "qrcode", "react", "react-dom", "vite", "zod"]) {
    symlinkSync(join(root, "node_modules", name), join(modules, name), "junction")
  }
  return project
}

/** Builds the app of a copied template. The files of earlier builds stay, for pages that are still open. */
export const buildApp = (project: string): Promise<string> =>
  complete(project, node, "node_modules/vite/bin/vite.js", "build", "--no-emptyOutDir")

/** Copies the template, with its app built. */
export const builtTemplate = async (template: string): Promise<string> => {
  const project = copyTemplate(template)
  await cached(`app ${template}`, join(project, "dist"), () => buildApp(project))
  return project
}

export const sitDown = async (page: Page, name: string): Promise<void> => {
  await page.getByRole("textbox", { name: "Your name" }).fill(name)
  await press(page, "Play")
}

export const say = async (page: Page, text: string): Promise<void> => {
  await page.getByRole("textbox", { name: "Message" }).fill(text)
  await press(page, "Send")
}

/** Waits for the deal, and returns the names of the player's cards. */
export const handOf = async (page: Page): Promise<ReadonlyArray<string | null>> => {
  await page.locator(".hand .card").first().waitFor()
  return page.locator(".hand .card").evaluateAll((cards) => cards.map(({ ariaLabel }) => ariaLabel))
}

/** The health of the fighter on this side, in per cent. */
export const healthOn = (page: Page, side: number): Promise<number> =>
  page.locator(".fighter").nth(side).evaluate((bar) => parseFloat(bar.style.getPropertyValue("--health")))
