/** A user's project. */
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { temporaryDirectory } from "./nodes.ts"

const root = fileURLToPath(new URL("../../../", import.meta.url))

/** Writes the files into a new project that has hostless, Effect and these packages installed. Returns its directory. */
export const projectWith = (files: Readonly<Record<string, string>>, ...packages: ReadonlyArray<string>): string => {
  const project = temporaryDirectory()
  mkdirSync(join(project, "node_modules"))
  symlinkSync(root, join(project, "node_modules", "hostless"))
  for (const name of ["effect", ...packages]) {
    symlinkSync(join(root, "node_modules", name), join(project, "node_modules", name))
  }
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(project, name, ".."), { recursive: true })
    writeFileSync(join(project, name), text)
  }
  return project
}

/** Returns the path of a project's only module. */
export const gameFile = (source: string): string => join(projectWith({ "my game.mjs": source }), "my game.mjs")
