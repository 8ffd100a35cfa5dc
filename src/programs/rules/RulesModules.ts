/** Collects a game's file and the modules that it imports, for the built-in page. */
import { Effect, Option } from "effect"
import { createHash } from "node:crypto"
import { readFile, realpath, stat } from "node:fs/promises"
import { basename, dirname, join } from "node:path"
import { fileURLToPath, pathToFileURL } from "node:url"
import type { AnyGame } from "../../games/Game.ts"
import * as RulesFiles from "../../layers/http/assets/RulesFiles.ts"
import * as ProjectEffect from "../../tools/vite/ProjectEffect.ts"
import { compiledMark } from "../../tools/vite/Rules.ts"
import * as Embedded from "./Embedded.ts"
import { lexer } from "./Imports.ts"

interface Found {
  readonly text: string
  /** Undefined for a module of a built file. */
  readonly modifiedMs: number | undefined
  /** Static imports in source order. `target` is a real path, or the name of a library. */
  readonly imports: ReadonlyArray<{ readonly start: number; readonly end: number; readonly target: string }>
}

/** Reads one module. Throws if a browser could not load it. */
const read = async (file: string): Promise<Found> => {
  if (!/\.m?js$/.test(file)) throw new Error(`${basename(file)} is not a JavaScript module.`)
  const importsIn = await lexer()
  const embedded = Embedded.textAt(file)
  const modifiedMs = embedded === undefined ? (await stat(file)).mtimeMs : undefined
  const text = (embedded ?? await readFile(file, "utf8")).replace(/^\/\/# sourceMappingURL=.*/m, "")
  // The compiler has replaced `import.meta.url` with a path, which players should not see.
  if (text.startsWith(compiledMark) && text.includes("\"file:///")) throw new Error("The rules use import.meta.url.")
  const statics = importsIn(text, basename(file)).filter(({ type }) => type !== "dynamic")
  const imports = await Promise.all(statics.map(async ({ end, specifier: name, start }) => {
    if (/^effect(?:\/|$)/.test(name) && ProjectEffect.isForeign(dirname(file))) {
      throw new Error(`${basename(file)} imports the project's Effect, but the page provides only Effect 3.`)
    }
    if (RulesFiles.libraries.has(name)) return { start, end, target: name }
    if (!/^\.\.?\//.test(name)) throw new Error(`${basename(file)} imports "${name}", which the page does not provide.`)
    return { start, end, target: await realpath(fileURLToPath(new URL(name, pathToFileURL(file)))) }
  }))
  return { text, modifiedMs, imports }
}

/** All modules by real path, starting with the game's own. */
const collect = async (file: string): Promise<ReadonlyMap<string, Found>> => {
  const found = new Map<string, Found>()
  const paths = new Set([Embedded.textAt(file) === undefined ? await realpath(file) : file])
  for (const path of paths) {
    const module = await read(path)
    found.set(path, module)
    for (const { target } of module.imports) if (!RulesFiles.libraries.has(target)) paths.add(target)
  }
  return found
}

/** Whether Node can import the module without a bundler, as far as its source and those of its imports show. */
export const isPlain = async (file: string): Promise<boolean> => {
  const importsIn = await lexer()
  const paths = new Set([file])
  for (const path of paths) {
    const text = /\.[cm]?js$/.test(path) ? await readFile(path, "utf8").catch(() => null) : null
    if (text === null || /import\.meta\.(?:env|glob)/.test(text)) return false
    // Node reports a syntax error better.
    for (const { attributesStart, specifier: name } of Option.getOrNull(Option.liftThrowable(importsIn)(text)) ?? []) {
      if (/^\.\.?\//.test(name) && attributesStart === -1) paths.add(join(path, "..", name))
    }
  }
  return true
}

/** Gives the modules names that reveal no directories, and rewrites their imports to match. */
const link = (found: ReadonlyMap<string, Found>): RulesFiles.Modules => {
  const texts = JSON.stringify([...found.values()].map(({ text }) => text))
  const version = createHash("sha256").update(texts).digest("hex").slice(0, 12)
  const paths = [...found.keys()]
  const nameOf = (target: string): string =>
    found.has(target)
      ? `${version}-${paths.indexOf(target)}-${basename(target).replace(/[^\w.-]/g, "_")}`
      : `${RulesFiles.libraries.get(target)}.js`
  const rewrite = ({ imports, text }: Found): string =>
    imports.reduceRight(
      (all, { end, start, target }) => `${all.slice(0, start)}./${nameOf(target)}${all.slice(end)}`,
      text
    )
  return {
    entry: nameOf(paths[0]!),
    sources: new Map([...found].map(([path, module]) => [nameOf(path), rewrite(module)]))
  }
}

/** The rules as browser modules. Rejects if a browser could not load them. */
export const modulesOf = async (file: string): Promise<RulesFiles.Modules> => link(await collect(file))

const sourceOf = (found: ReadonlyMap<string, Found>, isReloaded: boolean): RulesFiles.Source => {
  const modules = link(found)
  // The node keeps the view codec that it started with, which may not fit the reloaded rules.
  return !isReloaded ? Effect.succeed(modules) : Effect.promise(async () => {
    for (const [path, { modifiedMs }] of found) {
      if ((await stat(path).catch(() => null))?.mtimeMs !== modifiedMs) {
        return { problem: `${basename(path)} has changed. Restart the node to use its View and ahead again.` }
      }
    }
    return modules
  })
}

/** Lets the page load the game's rules as they are now. `isReloaded` is whether the node follows later changes. */
export const attach = async (game: AnyGame, file: string, isReloaded: boolean): Promise<AnyGame> =>
  RulesFiles.withSource(
    game,
    await collect(file).then(
      (found) => sourceOf(found, isReloaded),
      // A system error's message contains a path, which players should not see.
      (error: NodeJS.ErrnoException) =>
        Effect.succeed({
          problem: error.code === undefined ? error.message : `A module is unreadable (${error.code}).`
        })
    )
  )

/** A digest of the module, of the files that it imports, and of the versions of its project's packages. */
export const digestOf = async (
  file: string,
  project: string
): Promise<{ readonly digest: string; readonly files: ReadonlyArray<string> }> => {
  const importsIn = await lexer()
  const hash = createHash("sha256")
  const paths = new Set([file, join(project, "package.json")])
  for (const path of paths) {
    const text = Embedded.textAt(path) ?? await readFile(path, "utf8").catch(() => "")
    // A source map names this machine's directories.
    hash.update(text.replace(/^\/\/# sourceMappingURL=.*/m, ""))
    for (const { specifier: name } of Option.getOrNull(Option.liftThrowable(importsIn)(text)) ?? []) {
      if (/^\.\.?\//.test(name)) paths.add(join(path, "..", name))
    }
  }
  return { digest: hash.digest("hex"), files: [...paths] }
}
