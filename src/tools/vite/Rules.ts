/** Compiles the rules or a server file into one module, for a node or for a browser. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs"
import { isBuiltin } from "node:module"
import { basename, dirname, isAbsolute, resolve } from "node:path"
import type * as Vite from "vite"
import { serverMark } from "../../protocol/ServerMark.ts"
import * as BuildPipeline from "./BuildPipeline.ts"
import { constantsOf, environmentDefaults, type Role } from "./Constants.ts"
import { commonJsInPlace, ownLocation } from "./OwnLocation.ts"
import { loadableFrom } from "./PackageImports.ts"
import { hashing, withHashes } from "./SourceHashes.ts"

/** The first line of a compiled module, which is never compiled again. */
export const compiledMark = "// Game rules, compiled by hostless.\n"

/** A module that imports only packages. */
export interface NodeModule {
  readonly code: string
  /** Its paths are absolute, so the module can be written anywhere in the project. */
  readonly map: string | null
  /** The files that it was made from, and those that plugins watch for it. */
  readonly sources: ReadonlyArray<string>
}

/** A `portable` module does not depend on the project's sources, and has no source map. */
type Kind = "local" | "portable"

export const buildForNode = (input: string, kind: Kind): Vite.BuildOptions => ({
  ssr: true,
  target: "node26",
  sourcemap: kind === "local" && "hidden",
  rollupOptions: {
    input,
    preserveEntrySignatures: "strict",
    output: { format: "es", inlineDynamicImports: true, paths: loadableFrom(input) }
  }
})

/** A server file gets Node's modules, and not the packages that stand in for them in the page. */
export const realBuiltins: Vite.Plugin = {
  name: "hostless:real-builtins",
  enforce: "pre",
  resolveId: {
    order: "pre",
    async handler(id, importer) {
      if (!isBuiltin(id)) return null
      // An alias such as "constants" may also name a part of the project.
      const found = id.startsWith("node:") ? null : await this.resolve(id, importer).catch(() => null)
      const isOwn = found !== null && isAbsolute(found.id) && !found.id.includes("/node_modules/")
      return isOwn ? found : { id, external: true }
    }
  }
}

export const fileOf = (id: string): string => id.replace(/\?.*/, "")

/** Completes the bundler's chunk. `sourceOf` gives the file of a module in its source map. */
export const finish = (
  { code, map }: Vite.Rollup.OutputChunk,
  config: Vite.ResolvedConfig,
  role: Role,
  sourceOf = fileOf
): Omit<NodeModule, "sources"> => {
  const header = compiledMark + (role === "server" ? `${serverMark}\n${environmentDefaults(config, code)}\n` : "")
  return {
    code: header + code.replace(/^#!.*/, ""),
    map: map && JSON.stringify({
      version: map.version,
      names: map.names,
      sources: map.sources.map((source) => sourceOf(resolve(BuildPipeline.outDirOf(config), source ?? ""))),
      sourcesContent: map.sourcesContent,
      mappings: header.replace(/[^\n]*\n/g, ";") + map.mappings
    })
  }
}

export const forNode = async (
  vite: BuildPipeline.Bundler,
  config: Vite.ResolvedConfig,
  file: string,
  kind: Kind,
  role: Role = "rules"
): Promise<NodeModule> => {
  const hashes = new Set<string>()
  const used = [] as Array<string>
  const plugins: ReadonlyArray<Vite.Plugin> = [
    {
      name: "hostless:sources",
      buildEnd() {
        // Only Rollup, which Vite uses up to version 7, lists watched files.
        used.push(...this.getModuleIds(), ...(this as { getWatchFiles?(): Array<string> }).getWatchFiles?.() ?? [])
      }
    },
    hashing(file, constantsOf(config, role), hashes),
    ...kind === "local" ? [ownLocation(fileOf), commonJsInPlace] : [],
    ...role === "server" ? [realBuiltins] : []
  ]
  const chunk = await BuildPipeline.run(vite, config, { role, plugins, build: buildForNode(file, kind) })
  const { code, map } = finish(chunk, config, role)
  return { code: withHashes(code, hashes), map, sources: [...new Set(used.map(fileOf).filter((id) => isAbsolute(id)))] }
}

/** Several processes may write the same file at once, and the disk may be read-only. */
const writeWhole = (file: string, text: string): void => {
  if (existsSync(file) && readFileSync(file, "utf8") === text) return
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(`${file}.${process.pid}`, text)
  renameSync(`${file}.${process.pid}`, file)
}

export const write = (output: string, { code, map }: NodeModule): void => {
  if (map !== null) writeWhole(`${output}.map`, map)
  writeWhole(output, map === null ? code : `${code}//# sourceMappingURL=${basename(output)}.map\n`)
}

export const writeForNode = async (
  vite: BuildPipeline.Bundler,
  config: Vite.ResolvedConfig,
  game: string,
  output: string,
  kind: Kind
): Promise<void> => write(output, await forNode(vite, config, game, kind))

/** The rules as one module for browsers, with all their packages except `libraries`, which maps those to URLs. */
export const forBrowser = async (
  vite: BuildPipeline.Bundler,
  config: Vite.ResolvedConfig,
  game: string,
  libraries: Readonly<Record<string, string>>
): Promise<string> => {
  const { code } = await BuildPipeline.run(vite, config, {
    role: "rules",
    plugins: [],
    build: {
      target: browsers,
      rollupOptions: {
        input: game,
        external: Object.keys(libraries),
        preserveEntrySignatures: "strict",
        output: { format: "es", inlineDynamicImports: true, paths: libraries }
      }
    }
  })
  return code
}

/** The oldest supported browsers. */
export const browsers = ["chrome108", "firefox115", "safari15.5"]
