/** What a player does on the pages of the templates. */
import { cpSync, mkdirSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { root } from "../process/commands.ts"
import { temporaryDirectory } from "../process/nodes.ts"
import { press } from "./tabs.ts"

/** Copies the template, with this checkout's packages in place of an installation. Returns its directory. */
export const copyTemplate = (template: string): string => {
  const project = temporaryDirectory()
  const modules = join(project, "node_modules")
  cpSync(join(root, "program/templates", template), project, { recursive: true })
  mkdirSync(modules)
  symlinkSync(root, join(modules, "hostless"), "junction")
  for (const name of ["effect", "qrcode", "react", "react-dom", "vite"]) {
    symlinkSync(join(root, "node_modules", name), join(modules, name), "junction")
  }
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
