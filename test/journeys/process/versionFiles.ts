/** A project with several versions of a game. */
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "./commands.ts"

/** Writes versions 1 to 3, and returns a function that gives the path of each. */
export const versionFiles = (
  directory: string,
  source: (version: number) => string
): (version: number) => string => {
  const pathOf = (version: number): string => join(directory, `v${version}.mjs`)
  mkdirSync(join(directory, "node_modules"))
  symlinkSync(root, join(directory, "node_modules", "hostless"))
  symlinkSync(join(root, "node_modules", "effect"), join(directory, "node_modules", "effect"))
  for (const version of [1, 2, 3]) writeFileSync(pathOf(version), source(version))
  return pathOf
}
