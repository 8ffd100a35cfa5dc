/** A user's project with one game file. */
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { temporaryDirectory } from "./nodes.ts"

const root = fileURLToPath(new URL("../../", import.meta.url))

/** Writes the module into a new project that has hostless and Effect installed, and returns its path. */
export const gameFile = (source: string): string => {
  const project = temporaryDirectory()
  mkdirSync(join(project, "node_modules"))
  symlinkSync(root, join(project, "node_modules", "hostless"))
  symlinkSync(join(root, "node_modules", "effect"), join(project, "node_modules", "effect"))
  const file = join(project, "my game.mjs")
  writeFileSync(file, source)
  return file
}
