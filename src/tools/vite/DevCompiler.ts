/** Compiles the rules or the server file for a dev server's nodes. */
import { existsSync } from "node:fs"
import { readFile } from "node:fs/promises"
import { isBuiltin } from "node:module"
import { isAbsolute } from "node:path"
import { pathToFileURL } from "node:url"
import * as Vite from "vite"
import { appliesTo, conditionsOf, entryOf, outDirOf, overriding, ownConditionsOf, packagesOf } from "./BuildPipeline.ts"
import { defineOf, type Role } from "./Constants.ts"
import { ownLocation } from "./OwnLocation.ts"
import * as Rules from "./Rules.ts"

type Container = Vite.DevEnvironment["pluginContainer"]

/** Vite 5 has one container, whose methods take this option. */
const forNode: object = { ssr: true }

const containerOf = (server: Vite.ViteDevServer, name: "client" | "ssr"): Container =>
  server.environments?.[name].pluginContainer ?? server.pluginContainer

/** Before Vite 5.3, a container's plugins cannot be chosen. */
const hasDevPipeline = (server: Vite.ViteDevServer): boolean => "getSortedPlugins" in containerOf(server, "ssr")

/** The linker does their work. They would rewrite imports to URLs, and give the page's shims to a server file. */
const replaced = /^vite:(?:import-analysis|css-analysis|client-inject|define)$/

/** Resolves packages with the page's custom conditions, which Vite does not apply to Node. */
const conditionalOf = ({ config }: Vite.ViteDevServer, role: Role): ReadonlyArray<Vite.Plugin> => {
  if (ownConditionsOf(config, role).length === 0) return []
  const resolve = config.createResolver({ conditions: conditionsOf(config, role) })
  return [{
    name: "hostless:conditions",
    resolveId: (id, importer) => /^[\w@#][^:]*$/.test(id) ? resolve(id, importer, false, true) : null
  }]
}

/** The server's container for Node. For the rules, it has the plugins that the project gives to the page. */
const pipelineOf = (server: Vite.ViteDevServer, role: Role, watchFiles: Set<string>): Container => {
  const node = containerOf(server, "ssr")
  const chosen = role === "rules" ? containerOf(server, "client") : node
  const conditional = conditionalOf(server, role)
  const getSortedPlugins = (hook: "resolveId" | "load" | "transform"): ReadonlyArray<Vite.Plugin> => {
    const own: ReadonlyArray<Vite.Plugin> = node.getSortedPlugins(hook)
    return chosen.getSortedPlugins(hook).filter(appliesTo(role)).filter(({ name }) => !replaced.test(name))
      .flatMap((plugin) =>
        own.includes(plugin) || !/^(?:vite|builtin):/.test(plugin.name)
          ? plugin
          : own.find(({ name }) => name === plugin.name) ?? []
      )
      .flatMap((plugin) =>
        hook === "resolveId" && /\bvite[:-]resolve$/.test(plugin.name) ? [...conditional, plugin] : plugin
      )
  }
  return overriding(node, { getSortedPlugins, watchFiles })
}

/** The linker's ids have this ending and no query, so that it takes every module for plain JavaScript. */
const ending = /~\d+\.mjs$/
const fileOf = (linkedId: string): string => linkedId.replace(ending, "")

const reading = (pipeline: Container, used: Set<string>): Vite.Plugin => {
  const ids = new Map<string, string>()
  const linkedIdOf = (id: string, variant = 0): string => {
    const linkedId = `${Rules.fileOf(id)}~${variant}.mjs`
    return ids.getOrInsert(linkedId, id) === id ? linkedId : linkedIdOf(id, variant + 1)
  }
  return {
    name: "hostless:dev-server",
    enforce: "pre",
    async resolveId(source, linkedImporter, { isEntry }) {
      const importer = ids.get(linkedImporter ?? "")
      if ((importer === undefined && !isEntry) || /^\0(?:hostless-location:|rolldown)/.test(source)) return null
      if (/^(?:hostless|effect)(?:\/|$)/.test(source)) return { id: source, external: true }
      const found = await pipeline.resolveId(source, importer, forNode)
      if (found === null) return this.error(`Cannot find "${source}", which ${importer} imports.`)
      const { external, id } = found
      if (external || isBuiltin(id)) return { id, external: true }
      const name = /^.*\/node_modules\/((?:@[^/]+\/)?[^/.][^/]*)\/[^?]*\.[cm]?js$/.exec(id)?.[1]
      const isPackage = name !== undefined && !source.startsWith(".") && !isEntry
      if (isPackage && (await this.resolve(source.startsWith(name) ? source : name, id).catch(() => null))?.external) {
        // The package may have been imported under an alias.
        const isByName = `${source}/`.startsWith(`${name}/`)
        return { id: isByName ? source : pathToFileURL(id).href, external: true }
      }
      return id.endsWith(".cjs") && !isEntry ? { id: pathToFileURL(id).href, external: true } : linkedIdOf(id)
    },
    async load(linkedId) {
      const id = ids.get(linkedId)
      if (id === undefined) return null
      used.add(Rules.fileOf(id))
      const loaded: Vite.Rollup.LoadResult = await Reflect.apply(pipeline.load, pipeline, [id, forNode])
        ?? await readFile(Rules.fileOf(id), "utf8")
      const { code: text, map: inMap, ...rest } = typeof loaded === "string" ? { code: loaded, map: null } : loaded!
      // Vite 8 chooses its transforms by this.
      const { moduleType = /\.(json|tsx?|jsx)$/.exec(id)?.[1] ?? "js" } = rest
      const { code, map } = await pipeline.transform(text, id, { moduleType, ...forNode, inMap })
      if (map === null || !("sources" in map)) return { code, map }
      return { code, map: { ...map, sources: map.sources.map((source) => source || linkedId) } }
    }
  }
}

/**
 * The running dev server resolves, loads and transforms each module, as it does for the page. A bare build links them.
 * Adds each file and virtual module to `used`, even if the compilation fails.
 */
const compileInDevPipeline = async (
  server: Vite.ViteDevServer,
  file: string,
  role: Role,
  used: Set<string>
): Promise<Rules.NodeModule> => {
  const { config } = server
  await server.environments?.ssr.pluginContainer.buildStart()
  const result = await Vite.build({
    configFile: false,
    logLevel: "silent",
    publicDir: false,
    css: { postcss: {} },
    root: config.root,
    mode: config.mode,
    envDir: outDirOf(config),
    define: defineOf(config, role),
    ssr: packagesOf(config),
    plugins: [
      role === "server" && Rules.realBuiltins,
      reading(pipelineOf(server, role, used), used),
      ownLocation(fileOf)
    ],
    build: { ...Rules.buildForNode(file, "local"), write: false, outDir: outDirOf(config) }
  }).catch((failure: Error & { readonly errors?: ReadonlyArray<unknown> }) => {
    // Rolldown wraps its errors.
    const error: Vite.Rollup.RollupError = failure.errors?.find((one) => one instanceof Error) ?? failure
    const named = (text: string): string => text.replace(/~\d+\.mjs\b/g, "")
    throw Object.assign(error, {
      message: named(error.message).replace(/^(?:\S*\[[^\]]+\] )*Could not load .*?: /, ""),
      id: error.id && named(error.id),
      loc: error.loc && { ...error.loc, file: error.loc.file && named(error.loc.file) }
    })
  })
  return { ...Rules.finish(entryOf(result), config, role, fileOf), sources: [...used].filter((id) => isAbsolute(id)) }
}

export class DevCompiler {
  /** The files and virtual modules that have gone into the module so far. */
  readonly sources = new Set<string>()
  private last: Rules.NodeModule | null = null
  /** Set after a failure, and if there is a virtual module, which a plugin may make from any file. */
  private hasUnknownSources = true

  constructor(private readonly server: Vite.ViteDevServer, private readonly file: string, readonly role: Role) {
    this.sources.add(file)
  }

  /** Whether this event of Vite's watcher may change the module. Any new or deleted file may match a glob or an import. */
  isAffectedBy(event: string, file: string): boolean {
    return event !== "change" || this.hasUnknownSources || this.sources.has(Vite.normalizePath(file)) ||
      /(?:tsconfig[^/\\]*|package)\.json$/.test(file)
  }

  /** Writes the module and its source map. Returns whether they differ from the last ones. */
  async write(output: string): Promise<boolean> {
    const { file, last, role, server } = this
    const used = new Set<string>()
    this.hasUnknownSources = true
    try {
      const module = hasDevPipeline(server)
        ? await compileInDevPipeline(server, file, role, used)
        : await Rules.forNode(Vite, server.config, file, "local", role)
      for (const source of module.sources) used.add(source)
      Rules.write(output, module)
      this.last = module
      this.hasUnknownSources = [...used].some((source) => !existsSync(source))
      return module.code !== last?.code || module.map !== last.map
    } finally {
      for (const source of used) this.watch(Vite.normalizePath(source))
    }
  }

  /** Outside its root, Vite watches only the files that a page has loaded. */
  private watch(source: string): void {
    const { config, watcher } = this.server
    if (!source.startsWith(`${config.root}/`) && existsSync(source)) watcher.add(source)
    this.sources.add(source)
  }
}
