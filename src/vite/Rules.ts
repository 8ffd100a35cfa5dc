/**
 * The one place where a game's rules are compiled, for the dev server and for every command. They get the app's aliases,
 * `define`, environment and transforms, so that a node and a page run the same code.
 */
import { mkdirSync, renameSync, writeFileSync } from "node:fs"
import { basename, dirname, isAbsolute } from "node:path"
import type * as Vite from "vite"
import { commonJsInPlace, ownLocation } from "./OwnLocation.ts"
import { hashing, withHashes } from "./SourceHashes.ts"

/** The first line of a compiled module, which is never compiled again. */
export const compiledMark = "// Game rules, compiled by hostless.\n"

/** The project's own plugins, without the hooks with which a framework takes over a build. */
const transformsOf = ({ plugins }: Vite.ResolvedConfig): Array<Vite.Plugin> =>
  plugins.filter(({ name }) => !/^(?:vite:|builtin:|native:|alias$|commonjs|hostless)/.test(name))
    .map(({ enforce, load, name, resolveId, transform }) =>
      ({ enforce, load, name, resolveId, transform }) as Vite.Plugin
    )

const constantsOf = (config: Vite.ResolvedConfig): Record<string, unknown> => {
  const env = Object.entries({ ...config.env, SSR: false })
    .map(([name, value]) => [`import.meta.env.${name}`, JSON.stringify(value)])
  return { ...Object.fromEntries(env), ...config.define }
}

const compile = async (
  vite: Pick<typeof Vite, "build">,
  config: Vite.ResolvedConfig,
  { build, plugins = [] }: Vite.InlineConfig
): Promise<Vite.Rollup.OutputChunk> => {
  const { envDir, envPrefix, esbuild, json, mode, resolve: { alias, extensions }, root } = config
  const { output } = await vite.build({
    configFile: false,
    logLevel: "silent",
    publicDir: false,
    root,
    mode,
    envDir,
    envPrefix,
    esbuild,
    json,
    resolve: { alias, extensions },
    define: constantsOf(config),
    plugins: [...transformsOf(config), ...plugins],
    // Listed because Vite would bundle a linked package.
    ssr: { external: ["hostless", "effect"] },
    build: { write: false, modulePreload: false, ...build }
  } as Vite.InlineConfig) as Vite.Rollup.RollupOutput
  return output[0]
}

/** Several processes may write the same file at once. */
export const writeWhole = (file: string, text: string): void => {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(`${file}.${process.pid}`, text)
  renameSync(`${file}.${process.pid}`, file)
}

/**
 * Writes the rules to `output` as one module for Node, which imports only packages. Returns the files that it used. A
 * `portable` module does not depend on the project's sources, and has no source map.
 */
export const writeForNode = async (
  vite: Pick<typeof Vite, "build">,
  config: Vite.ResolvedConfig,
  game: string,
  output: string,
  kind: "local" | "portable"
): Promise<ReadonlyArray<string>> => {
  const hashes = new Set<string>()
  const { code, map, moduleIds } = await compile(vite, config, {
    plugins: [hashing(game, constantsOf(config), hashes), ...kind === "local" ? [ownLocation, commonJsInPlace] : []],
    build: {
      ssr: game,
      target: "node20",
      sourcemap: kind === "local" && "hidden",
      outDir: dirname(output),
      rollupOptions: { output: { format: "es", inlineDynamicImports: true } }
    }
  })
  // A semicolon stands for the line of the mark.
  if (map !== null) writeWhole(`${output}.map`, JSON.stringify({ ...map, mappings: `;${map.mappings}` }))
  const link = map === null ? "" : `//# sourceMappingURL=${basename(output)}.map\n`
  writeWhole(output, withHashes(compiledMark + code, hashes) + link)
  return moduleIds.map((id) => id.replace(/\?.*/, "")).filter((id) => isAbsolute(id))
}

/** The rules as one module for browsers, with all their packages except `libraries`, which maps those to URLs. */
export const forBrowser = async (
  vite: Pick<typeof Vite, "build">,
  config: Vite.ResolvedConfig,
  game: string,
  libraries: Readonly<Record<string, string>>
): Promise<string> => {
  const { code } = await compile(vite, config, {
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
