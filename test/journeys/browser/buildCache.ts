/** Shares built and installed projects between tests, files and runs, for as long as their inputs have the same content. */
import { createHash } from "node:crypto"
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from "node:fs"
import { join } from "node:path"
import { complete, root } from "../process/commands.ts"

const cache = join(root, ".cache/test-builds")

/** Everything that a cached project is made from. Each module that calls `cached` belongs here too. */
const inputs = [
  "bin",
  "scripts",
  "dist",
  "program",
  "src",
  "package.json",
  "package-lock.json",
  "test/journeys/browser/fixture/classroom",
  "test/journeys/browser/fixture/ledger",
  "test/journeys/browser/ledger.ts",
  "test/journeys/browser/templatePages.ts",
  "test/journeys/browser/templateProject.ts"
]

const hashOf = (data: string | Buffer): string => createHash("sha256").update(data).digest("hex").slice(0, 24)

const contentHashOf = (path: string): string =>
  hashOf(
    statSync(path).isDirectory()
      ? readdirSync(path).sort().map((name) => `${name} ${contentHashOf(join(path, name))}`).join("\n")
      : readFileSync(path)
  )

/** The directory for the current inputs. Those of other inputs are deleted. */
const currentGeneration = (): string => {
  const current = hashOf([process.version, ...inputs.map((path) => contentHashOf(join(root, path)))].join())
  mkdirSync(join(cache, current), { recursive: true })
  for (const name of readdirSync(cache)) {
    if (name !== current) rmSync(join(cache, name), { recursive: true, force: true })
  }
  return join(cache, current)
}

const copy = (from: string, to: string): Promise<string> => complete(root, "cp", "-a", `${from}/.`, to)

/** Fills `directory` by calling `make`, or with a copy of an earlier result for this key. The caller may change it. */
export const cached = async (key: string, directory: string, make: () => Promise<unknown>): Promise<void> => {
  const entry = join(currentGeneration(), hashOf(key))
  if (existsSync(entry)) return void await copy(entry, directory)
  await make()
  // An interrupted run must not leave half an entry.
  const partial = mkdtempSync(`${entry}-`)
  await copy(directory, partial)
  if (existsSync(entry)) rmSync(partial, { recursive: true })
  else renameSync(partial, entry)
}
