/** Compiles a game's rules for Node, so that they can use TypeScript and the app's aliases. */
import { mkdirSync, writeFileSync } from "node:fs"
import { dirname } from "node:path"
import { build, type ResolvedConfig, type Rollup } from "vite"

/** Writes the rules to `output` as one module that imports only packages. Returns the source files that it used. */
export const compileRules = async (config: ResolvedConfig, game: string, output: string): Promise<Array<string>> => {
  const { output: [chunk] } = await build({
    configFile: false,
    root: config.root,
    logLevel: "silent",
    publicDir: false,
    resolve: { alias: config.resolve.alias },
    // Listed because Vite would bundle a linked package, and a node must share these with the rules.
    ssr: { external: ["hostless", "effect"] },
    build: {
      ssr: game,
      write: false,
      target: "node20",
      sourcemap: "inline",
      outDir: dirname(output),
      rollupOptions: { output: { format: "es", inlineDynamicImports: true } }
    }
  }) as Rollup.RollupOutput
  mkdirSync(dirname(output), { recursive: true })
  writeFileSync(output, chunk.code)
  return chunk.moduleIds
}
