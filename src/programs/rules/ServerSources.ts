/** Finds the files that make up a server file, so that no visitor is sent one. */
import { Option } from "effect"
import { readFile, realpath } from "node:fs/promises"
import { createRequire } from "node:module"
import { isAbsolute, sep } from "node:path"
import { lexer } from "./Imports.ts"
import { ruleFiles } from "./RuleFiles.ts"

const requires = /\brequire\(\s*["'`]([^"'`]+)["'`]\s*\)/g

const realPathsOf = async (paths: ReadonlyArray<string>): Promise<ReadonlyArray<string>> =>
  (await Promise.all(paths.map((path) => realpath(path).catch(() => [])))).flat()

/** Null for one of Node's modules, and for a name that only a bundler understands. */
const targetOf = (importer: string, specifier: string): string | null => {
  const found = Option.liftThrowable(createRequire(importer).resolve)(specifier.replace(/\?.*/s, ""))
  return Option.getOrNull(Option.filter(found, isAbsolute))
}

/**
 * The real paths of `file`, of the `sources` that it was compiled from, and of whatever they import, even later. Installed
 * packages and the game's rules are public, and a page without a bundler needs them.
 */
export const filesOf = async (file: string, sources: ReadonlyArray<string>): Promise<ReadonlyArray<string>> => {
  const importsIn = Option.liftThrowable(await lexer())
  const ofRules = new Set(await realPathsOf(ruleFiles()))
  const isOwn = (path: string): boolean => !ofRules.has(path) && !path.includes(`${sep}node_modules${sep}`)
  const found = new Set([...await realPathsOf([file]), ...(await realPathsOf(sources)).filter(isOwn)])
  for (const path of found) {
    if (!/\.[cm]?[jt]sx?$/.test(path)) continue
    const text = await readFile(path, "utf8")
    const specifiers = [
      ...Option.getOrElse(importsIn(text), () => []).map(({ specifier }) => specifier),
      ...Array.from(text.matchAll(requires), ([, specifier]) => specifier!)
    ]
    const targets = specifiers.flatMap((specifier) =>
      /^hostless(?:\/|$)/.test(specifier) ? [] : targetOf(path, specifier) ?? []
    )
    for (const target of (await realPathsOf(targets)).filter(isOwn)) found.add(target)
  }
  return [...found]
}
