/** The hooks that give a page a description of its game in the place of the rules. */
import { once } from "node:events"
import { basename, dirname } from "node:path"
import { pathToFileURL } from "node:url"
import { MessageChannel, Worker } from "node:worker_threads"
import type * as Vite from "vite"
import * as GameImports from "./GameImports.ts"
import * as PlainExports from "./PlainExports.ts"

/** The source of each game's description, by the name of its export. */
export type Descriptions = Readonly<Record<string, string>>

/** What follows the game's file in the ids of the modules that are made from it. The first two end with an export's name. */
const queries = { description: "?hostless-description=", value: "?hostless-export=", plain: "?hostless-plain" }

/** Null unless the id starts with `prefix`. */
const nameAfter = (prefix: string, id: string): string | null =>
  id.startsWith(prefix) ? decodeURIComponent(id.slice(prefix.length).replace(/&.*/, "")) : null

const passingOn = (name: string, from: string): string =>
  `export { ${JSON.stringify(name)} as default } from ${JSON.stringify(from)}\n`

/** Rules that take longer to load are left to the page and the nodes, which report why. */
const patienceMs = 10_000

const describer = new URL("../../../dist/tools/vite/GameDescription.js", import.meta.url).href

/**
 * Describes the games of a compiled module, or none if it fails to load. A thread does that, because the rules of a dev server
 * change all the time, and may never finish.
 */
export const describeInThread = async (module: string, file: string): Promise<Descriptions> => {
  const program = `const { workerData: { describer, file, port, url } } = process.getBuiltinModule("worker_threads")
Promise.all([import(describer), import(url)]).then(([{ describeGames }, all]) => port.postMessage(describeGames(all, file)))`
  // Node's loader, and the rules themselves, may post to `parentPort`.
  const { port1, port2 } = new MessageChannel()
  const workerData = { describer, file, port: port2, url: pathToFileURL(module).href }
  const thread = new Worker(program, { eval: true, workerData, transferList: [port2], stdout: true, stderr: true })
  const failed = new AbortController()
  thread.on("error", () => failed.abort())
  try {
    return (await once(port1, "message", {
      signal: AbortSignal.any([failed.signal, AbortSignal.timeout(patienceMs)])
    }))[0]
  } catch {
    return {}
  } finally {
    void thread.terminate()
  }
}

export interface Sources {
  /** The game's file. */
  readonly file: () => string
  readonly isEnabled: () => boolean
  readonly descriptions: () => Promise<Descriptions>
}

export class PageGame {
  /** The modules that have been loaded as descriptions. */
  private readonly loaded = new Set<string>()

  constructor(private readonly sources: Sources) {}

  /** Null unless the module is a description. An export that has none is passed on from the game's file. */
  load(id: string): Promise<string> | null {
    const file = this.sources.file()
    const name = nameAfter(file + queries.description, id)
    if (name === null) return null
    this.loaded.add(id)
    return this.sources.descriptions().then((all) => all[name] ?? passingOn(name, file))
  }

  /** Call it with a module that other plugins have turned into JavaScript. */
  async transform(context: Vite.Rollup.PluginContext, code: string, id: string): Promise<string | null> {
    const file = this.sources.file()
    if (!this.sources.isEnabled()) return null
    if (id.startsWith(file)) return this.partOfFile(context, code, id)
    // A directory's index is imported by the directory's name.
    const stem = basename(/\/index\.\w+$/.test(file) ? dirname(file) : file).replace(/\.\w+$/, "")
    const isOwn = !id.includes("/node_modules/") && !id.startsWith("\0")
    if (!isOwn || !code.includes(stem) || !code.includes("import")) return null
    let program
    try {
      program = context.parse(code)
    } catch {
      // It is a style sheet or a page, or Vite reports the mistake.
      return null
    }
    const isGameFile = async (specifier: string): Promise<boolean> =>
      specifier.includes(stem) && (await context.resolve(specifier, id))?.id === file
    const standInFor = (name: string, isUsed: boolean): string =>
      file + (isUsed ? queries.value : queries.description) + encodeURIComponent(name)
    return GameImports.redirect(code, program, isGameFile, standInFor)
  }

  /** Vite loads the game's file for its plain part and for each export's value too, and so compiles them all alike. */
  private partOfFile(context: Vite.Rollup.PluginContext, code: string, id: string): string | null {
    const file = this.sources.file()
    const plainId = file + queries.plain
    const name = nameAfter(file + queries.value, id)
    if (id !== file && id !== plainId && name === null) return null
    // The hash of the built rules must not depend on the project's path.
    const parts = PlainExports.split(code, context.parse(code), `./${basename(plainId)}`)
    if (name !== null) return passingOn(name, parts?.names.includes(name) ? plainId : file)
    return (id === file ? parts?.rest : parts?.plain) ?? null
  }

  /** Makes a dev server load the descriptions again. */
  invalidate(server: Vite.ViteDevServer): void {
    // Vite 5 has no environments.
    const { moduleGraph } = (server.environments?.client ?? server) as Vite.DevEnvironment
    for (const id of this.loaded) {
      const module = moduleGraph.getModuleById(id)
      if (module !== undefined) moduleGraph.invalidateModule(module)
    }
  }
}
