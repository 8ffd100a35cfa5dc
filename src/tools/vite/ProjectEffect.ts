/** hostless runs on Effect 3. A project with that version shares its copy with hostless, and any other keeps its own. */
import { existsSync, readFileSync } from "node:fs"
import { dirname, join } from "node:path"

/** Not `require`, because pnpm lets that find the dependencies of other packages too, which Vite cannot. */
const majorIn = (directory: string): number | null => {
  const manifest = join(directory, "node_modules", "effect", "package.json")
  if (existsSync(manifest)) return parseInt(JSON.parse(readFileSync(manifest, "utf8")).version)
  return directory === dirname(directory) ? null : majorIn(dirname(directory))
}

/** Whether modules in this absolute directory import a version of Effect that hostless's copy cannot replace. */
export const isForeign = (directory: string): boolean => (majorIn(directory) ?? 3) !== 3

/** Vite's `resolve.dedupe`, with which a linked hostless gets the project's copy too. */
export const dedupeIn = (directory: string): Array<string> => majorIn(directory) === 3 ? ["effect"] : []
