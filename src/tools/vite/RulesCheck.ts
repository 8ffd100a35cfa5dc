/** Loads the rules during a build, so that it fails where a server would refuse its output. */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import type * as Vite from "vite"
import { type Played, playProblem } from "../../core/room/Playable.ts"
import { isObject } from "../../protocol/Records.ts"
import type { Bundler } from "./BuildPipeline.ts"
import * as Rules from "./Rules.ts"

const isGame = (value: unknown): value is Played => isObject(value) && "definition" in value && "run" in value

/** The module is written into the project, where its imports resolve. */
const exportsOf = async (root: string, module: Rules.NodeModule): Promise<Readonly<Record<string, unknown>>> => {
  const parent = join(root, "node_modules", ".hostless")
  mkdirSync(parent, { recursive: true })
  const directory = mkdtempSync(join(parent, "check-"))
  try {
    const file = join(directory, "game.mjs")
    Rules.write(file, module)
    return await import(/* @vite-ignore */ pathToFileURL(file).href)
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}

/**
 * Returns the file's exports.
 * @throws Error if the rules in `file` cannot be loaded, or must not be played.
 */
export const check = async (
  vite: Bundler,
  config: Vite.ResolvedConfig,
  file: string
): Promise<Readonly<Record<string, unknown>>> => {
  const exported = await exportsOf(config.root, await Rules.forNode(vite, config, file, "local")).catch((cause) => {
    throw new Error(`hostless: Cannot load ${file}. ${cause instanceof Error ? cause.message : cause}`, { cause })
  })
  const games = isGame(exported["default"]) ? [exported["default"]] : Object.values(exported).filter(isGame)
  for (const problem of games.map(playProblem)) if (problem !== null) throw new Error(`hostless: ${problem}`)
  return exported
}
