/**
 * Keeps a compiled module until one of its inputs changes. A config or a plugin can read anything, so a project is cached only
 * if its config shows that it does not.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import type { NodeModule } from "../../tools/vite/Rules.ts"
import { version } from "../Version.ts"
import { hashOf, textOf } from "./Stamp.ts"

export interface Compilation {
  readonly module: NodeModule
  /** Vite's config, and the project's files that it imports. */
  readonly configFiles: ReadonlyArray<string>
  readonly envDirectory: string
}

export interface Place {
  readonly project: string
  /** It belongs to this module. */
  readonly directory: string
}

/** Packages whose output depends only on the sources and on their options. */
const plainPackages = /^(?:vite|vitest\/config|hostless\/vite|@vitejs\/plugin-[\w-]+|(?:node:)?(?:path|url))$/

/** Code with which a config gets values that no file and no variable holds. */
const readsMore = /\b(?:Date|Temporal|random\w*|crypto|fetch|performance|require|getBuiltinModule)\b|\bimport\s*\(/

/** Imports that stand for whichever files a directory has. */
const findsFiles = /import\.meta\.glob|\bimport\s*\(\s*`/

const isPlainConfig = (text: string): boolean =>
  !readsMore.test(text) && !/\bprocess\b(?!\.env\b|\.cwd\b)/.test(text) &&
  Array.from(text.matchAll(/\b(?:from|import)\s*["']([^"']+)["']/g))
    .every(([, name]) => name!.startsWith(".") || plainPackages.test(name!))

const isCacheable = ({ configFiles, module }: Compilation): boolean =>
  configFiles.every((file) => isPlainConfig(textOf(file) ?? "")) &&
  !module.sources.some((file) => findsFiles.test(textOf(file) ?? ""))

/** The files of a directory that set up a build, and those that an import could resolve to. */
const settingsName =
  /^(?:\.env|[tj]sconfig.*\.json$|package\.json$|package-lock\.json$|pnpm-lock\.yaml$|yarn\.lock$|bun\.lock)/
const moduleName = /\.(?:[cm]?[jt]sx?|json)$/

const namesIn = (directory: string): ReadonlyArray<string> => existsSync(directory) ? readdirSync(directory).sort() : []

const withParents = (directory: string): ReadonlyArray<string> =>
  directory === dirname(directory) ? [directory] : [directory, ...withParents(dirname(directory))]

const inputsOf = ({ configFiles, envDirectory, module }: Compilation, { project }: Place) => {
  const near = [...new Set([project, envDirectory, ...module.sources.map(dirname)])]
  const settings = [...new Set(near.flatMap(withParents))].flatMap((directory) =>
    namesIn(directory).filter((name) => settingsName.test(name)).map((name) => join(directory, name))
  )
  return {
    files: [...module.sources, ...settings],
    modules: near.map((directory) => namesIn(directory).filter((name) => moduleName.test(name))),
    /** They may name variables of the environment. */
    readers: [...configFiles, ...settings.filter((file) => /[\\/]\.env[^\\/]*$/.test(file))]
  }
}

const variablesFor = (readers: ReadonlyArray<string>): ReadonlyArray<readonly [string, string | undefined]> => {
  const text = readers.map(textOf).join("\n")
  const readsAll = /\bprocess\.env\b(?!\.\w)|\benvPrefix\b|\bloadEnv\([^\n]*["'`]{2}\s*\)/.test(text)
  return Object.entries(process.env)
    .filter(([name]) => readsAll || /^(?:VITE_|HOSTLESS_MODE$|NODE_OPTIONS$)/.test(name) || text.includes(name))
    .sort()
}

const keyOf = (compilation: Compilation, place: Place): string => {
  const { files, modules, readers } = inputsOf(compilation, place)
  // A linked hostless changes without a new version.
  const program = statSync(import.meta.filename).mtimeMs
  return hashOf([version, program, files.map((file) => [file, textOf(file)]), modules, variablesFor(readers)], 32)
}

const fileOf = ({ directory }: Place): string => `${directory}.json`

const read = (place: Place): Compilation | null => {
  try {
    const { compilation, key } = JSON.parse(readFileSync(fileOf(place), "utf8"))
    return key === keyOf(compilation, place) ? compilation : null
  } catch {
    return null
  }
}

const write = (place: Place, compilation: Compilation, beganMs: number): void => {
  const file = fileOf(place)
  try {
    const key = keyOf(compilation, place)
    // The compiler may have read such a file before it was saved.
    const isNewer = (input: string): boolean => (statSync(input, { throwIfNoEntry: false })?.mtimeMs ?? 0) >= beganMs
    if (inputsOf(compilation, place).files.some(isNewer)) return
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(`${file}.${process.pid}`, JSON.stringify({ key, compilation }))
    renameSync(`${file}.${process.pid}`, file)
  } catch {
    // The next start only takes longer.
  }
}

/** The cached result, or else that of `compile`. */
export const through = async (place: Place, compile: () => Promise<Compilation>): Promise<Compilation> => {
  const cached = read(place)
  if (cached !== null) return cached
  const beganMs = Date.now()
  const compilation = await compile()
  if (isCacheable(compilation)) write(place, compilation, beganMs)
  return compilation
}
