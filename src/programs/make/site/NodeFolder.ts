/** The site's folder with the shell, the node's Worker and the game's rules. */
import { readFileSync } from "node:fs"
import { basename, dirname, join } from "node:path"
import { sourceOf } from "../../../core/host/faults/Revision.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { identityOf } from "../../../games/GameIdentity.ts"
import * as RulesFiles from "../../../layers/http/assets/RulesFiles.ts"
import * as ProjectEffect from "../../../tools/vite/ProjectEffect.ts"
import * as ProjectVite from "../../../tools/vite/ProjectVite.ts"
import { forBrowser } from "../../../tools/vite/Rules.ts"
import { lexer } from "../../rules/Imports.ts"
import * as RulesModules from "../../rules/RulesModules.ts"
import { hashOf } from "../../rules/Stamp.ts"
import type { Entries } from "./AppBuild.ts"
import { withLoopGuards } from "./LoopGuards.ts"

interface Imported {
  /** Those that every tab needs before its first view. */
  readonly atOnce: ReadonlyArray<string>
  /** Those that only a replica needs. */
  readonly forReplicas: ReadonlyArray<string>
}

export interface NodeFolder {
  /** Contains a hash of the files, so that a cache never mixes two builds. */
  readonly name: string
  readonly files: ReadonlyMap<string, string>
  /** The file that exports the user's own game. */
  readonly rules: string | null
  /** The modules that the Worker loads with `import()`, relative to this folder. */
  readonly imported: Imported
  /** A hash of the built code of the user's own rules. */
  readonly codeHash: string | null
  /** See `RulesId`. */
  readonly fingerprint: string | null
}

export const isNodeFolder = (name: string): boolean => /^hostless-[0-9a-f]{12}$/.test(name)

type Files = ReadonlyArray<readonly [name: string, text: string]>

const read = (directory: string, names: ReadonlyArray<string>): Files =>
  names.map((name) => [name, readFileSync(join(directory, name), "utf8")])

/** The shell and these other entries, with the chunks that they import. */
const withChunks = (prebuilt: string, entries: ReadonlyArray<string>): Files => {
  const imports: Record<string, Array<string>> = JSON.parse(readFileSync(join(prebuilt, "imports.json"), "utf8"))
  const names = new Set(["shell", ...entries].map((entry) => `${entry}.js`))
  for (const name of names) for (const imported of imports[name]!) names.add(imported)
  return read(join(prebuilt, "node"), [...names].sort())
}

/** Fails now on an import that would fail in the players' browsers. */
const checkImports = async ({ sources }: RulesFiles.Modules, prebuilt: string): Promise<void> => {
  const importsIn = await lexer()
  const provided: Record<string, Array<string>> = JSON.parse(readFileSync(join(prebuilt, "exports.json"), "utf8"))
  for (const text of sources.values()) {
    for (const { importEnd, importStart, specifier: path, type } of importsIn(text)) {
      if (type === "dynamic") throw new Error(`They import "${path}" dynamically, which needs a bundler.`)
      const [library] = [...RulesFiles.libraries].find(([, bundle]) => path === `./${bundle}.js`) ?? []
      const list = /\{([^}]*)\}/.exec(text.slice(importStart, importEnd).replace(/\/\/.*|\/\*[^]*?\*\//g, ""))?.[1] ??
        ""
      const missing = list.split(",").flatMap((part) => /[\w$]+/.exec(part) ?? [])
        .find((name) => library !== undefined && !provided[basename(path)]!.includes(name))
      if (missing === undefined) continue
      throw new Error(
        `They import ${missing} from "${library}", which the Worker does not provide. `
          + `Write import * as ${missing} from "effect/${missing}" instead.`
      )
    }
  }
}

const rulesOf = async (file: string, prebuilt: string): Promise<RulesFiles.Modules> => {
  const project = ProjectVite.find(file)
  const hasOwnEffect = ProjectEffect.isForeign(dirname(file))
  const provided = [...RulesFiles.libraries].filter(([name]) => !hasOwnEffect || !name.startsWith("effect"))
  const paths = Object.fromEntries(provided.map(([name, bundle]) => [name, `./${bundle}.js`]))
  const bundled = async (): Promise<RulesFiles.Modules> => {
    const code = await ProjectVite.using(project, (vite, config) => forBrowser(vite, config, file, paths))
    return { entry: "game.js", sources: new Map([["game.js", code]]) }
  }
  try {
    const modules = await (project.vite === null ? RulesModules.modulesOf(file) : bundled())
    await checkImports(modules, prebuilt)
    return modules
  } catch (error) {
    const advice = project.vite === null ? " To bundle other packages, run \"npm install --save-dev vite\"." : ""
    throw new Error(`The rules cannot run in a browser. ${(error as Error).message}${advice}`, { cause: error })
  }
}

/** The argument for `ImportEngine`. */
const importing = (engine: string | null): string => engine === null ? "" : `, (query) => import("${engine}" + query)`

/**
 * A Worker with a separate engine imports the rules together with it. Any other still imports them dynamically, because rules
 * with a top-level `await` would delay `runNode` past the page's first message.
 */
const ownEntry = (game: AnyGame, worker: string, rules: string, engine: string | null): string => {
  const given = engine === null
    ? "importGame(\"\")"
    : `${JSON.stringify(identityOf(game))}, importGame${importing(engine)}`
  return `import { runNode } from "${worker}"

const isGame = (value) => value?.name === ${JSON.stringify(game.name)} && typeof value.run === "function"
const importGame = (query) => import("${rules}" + query).then((all) => [all.default, ...Object.values(all)].find(isGame))
runNode(${given})
`
}

const importedOf = (engine: string | null, ...rules: ReadonlyArray<string>): Imported =>
  engine === null ? { atOnce: rules, forReplicas: [] } : { atOnce: [], forReplicas: [engine, ...rules] }

const builtInEntry = ({ name, ordering }: AnyGame, engine: string | null): string =>
  `import { runBuiltIn } from "./built-in-${ordering}.js"\n\nrunBuiltIn(${JSON.stringify(name)}${importing(engine)})\n`

/** `code` has the modules of the user's own rules. */
const folderOf = (
  game: AnyGame,
  prebuilt: string,
  own: Files,
  { imported, rules }: Pick<NodeFolder, "imported" | "rules">,
  code?: Iterable<string>
): NodeFolder => {
  const files = new Map([...read(prebuilt, ["licences.md", "loading.js", "shell.css"]), ...own])
  const codeHash = code === undefined
    ? null
    : hashOf(Array.from(code, (text) => text.replaceAll("\r\n", "\n")).sort(), 12)
  // Tabs with different fingerprints find out by this name which of them has to reload.
  const fingerprint = sourceOf(game)?.fingerprint ?? null
  return { name: `hostless-${hashOf([...files, fingerprint], 12)}`, files, rules, imported, codeHash, fingerprint }
}

/** `file` is the absolute path of the user's own game. `prebuilt` is the output of scripts/build-tab.js. */
export const make = async (game: AnyGame, file: string | undefined, prebuilt: string): Promise<NodeFolder> => {
  // Every tab of a committed game is a replica.
  const [worker, ...lazy] = game.ordering === "committed" ? ["run-committed"] : ["run-tick", "engine"]
  const engine = lazy.length === 0 ? null : "./engine.js"
  if (file === undefined) {
    const files = withChunks(prebuilt, [`built-in-${game.ordering}`, ...lazy])
    return folderOf(game, prebuilt, [...files, ["node.js", builtInEntry(game, engine)]], {
      imported: importedOf(engine),
      rules: null
    })
  }
  const { entry, sources } = await rulesOf(file, prebuilt)
  const node = ownEntry(game, `./${worker}.js`, `./${entry}`, engine)
  const files = withChunks(prebuilt, [worker, ...lazy, ...RulesFiles.libraries.values()])
  const guarded: Files = await Promise.all(
    Array.from(sources, async ([name, text]) => [name, String(await withLoopGuards(text))] as const)
  )
  const imported = importedOf(engine, `./${entry}`)
  return folderOf(
    game,
    prebuilt,
    [...files, ...guarded, ["node.js", node]],
    { imported, rules: entry },
    sources.values()
  )
}

/** The folder of a site whose app was built with the shell, the Worker and the rules. */
export const leadingTo = (entries: Entries, game: AnyGame, prebuilt: string): NodeFolder => {
  const { code, rules, shell, worker } = entries
  const engine = entries.engine === undefined ? null : `../${entries.engine}`
  const files: Files = [
    ["shell.js", `export * from "../${shell}"\n`],
    ["node.js", ownEntry(game, `../${worker}`, `../${rules}`, engine)]
  ]
  return folderOf(game, prebuilt, files, { imported: importedOf(engine, `../${rules}`), rules: null }, code)
}
