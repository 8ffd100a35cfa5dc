/** The rules of the app templates. A template is a package of its own, with no hostless installed. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { inject } from "vitest"
import type { AnyGame } from "../../src/games/Game.ts"

const at = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url))

export const templates = readdirSync(at("program/templates")).filter((name) => name !== "all")

/** A template's rules, with the library taken from the source. */
export const template = async (name: string): Promise<AnyGame> => {
  const [from, to] = [at(`program/templates/${name}`), join(inject("scratch"), `template-${name}-${process.pid}`)]
  mkdirSync(to, { recursive: true })
  for (const file of readdirSync(from).filter((file) => /\.[jt]s$/.test(file))) {
    const source = readFileSync(join(from, file), "utf8").replaceAll(/(?<=from "\.\/\w+\.)js"/g, "ts\"")
    writeFileSync(join(to, file.replace(/js$/, "ts")), source.replaceAll("hostless/games", at("src/games/index.ts")))
  }
  return (await import(join(to, "game.ts")) as { default: AnyGame }).default
}
