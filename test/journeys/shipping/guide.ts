/** What docs/ship-a-game.md tells its reader to write and run. */
import { strict as assert } from "node:assert"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { createTemplate, edit } from "../browser/templateProject.ts"
import { complete, quietly, root } from "../process/commands.ts"
import { variablesOf } from "./dockerfile.ts"

export const key = "0123456789abcdef0123456789abcdef"

const page = readFileSync(join(root, "docs/ship-a-game.md"), "utf8").replaceAll("=KEY", `=${key}`)
const blocks = Array.from(page.matchAll(/^```\w+\n([^]*?)\n```/gm), ([, text]) => text!)
const block = (start: string) => blocks.find((text) => text.startsWith(start)) ?? assert.fail(`No block has ${start}`)

export const variables = variablesOf(["GAME_KEY=", "AUTH_JWKS_URL="].flatMap((start) => block(start).split("\n")))

export const caddyfile = (servers: ReadonlyArray<string>): string =>
  block("game.example {").replace(/(10\.0\.0\.\d:8080 )+/, servers.map((address) => `${address}:8080 `).join(""))
    .replace("{\n", `{\n${block("reverse_proxy /token")}\n`)

/** Every player must sign in. The first turn lasts for the whole test and keeps all guesses, so that every move can be checked at the end. */
export const createProject = async (): Promise<string> => {
  const project = await createTemplate("party", "scribble")
  await complete(project, "npm", ...quietly, "--package-lock-only")
  writeFileSync(join(project, ".env.production"), `${block("VITE_GAME_KEY=")}\n${block("VITE_TOKEN_URL=")}`)
  edit(join(project, "settings.ts"), /(choosing|drawing|absenceSeconds): \d+/g, "$1: 6000")
  edit(join(project, "turns.ts"), "if (guesses.length > 12) guesses.shift()", "")
  edit(join(project, "server.ts"), "guests: true, ", "")
  return project
}
