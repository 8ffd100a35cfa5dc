/** The rules of the templates. A template is a package of its own, with no hostless installed. */
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { inject } from "vitest"
import type { AnyGame } from "../../src/games/Game.ts"

const at = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url))

export const templates = readdirSync(at("program/templates"))

type Edit = (source: string) => string

/** A project's rules, with the library taken from the source. `edit` changes its `game.ts`. */
export const rulesIn = async (from: string, edit: Edit = (source) => source): Promise<AnyGame> => {
  const to = mkdtempSync(join(inject("scratch"), "template-"))
  for (const file of readdirSync(from).filter((file) => /\.[jt]s$/.test(file))) {
    const source = readFileSync(join(from, file), "utf8").replaceAll(/(?<=from "\.\/\w+\.)js"/g, "ts\"")
    const edited = file === "game.ts" ? edit(source) : source
    writeFileSync(join(to, file.replace(/js$/, "ts")), edited.replaceAll("hostless/games", at("src/entries/games.ts")))
  }
  return (await import(join(to, "game.ts")) as { default: AnyGame }).default
}

export const template = (name: string, edit?: Edit): Promise<AnyGame> => rulesIn(at(`program/templates/${name}`), edit)
