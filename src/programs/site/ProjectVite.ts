/** Runs the Vite of a game's project, if it has one. hostless itself ships no bundler. */
import { existsSync, readdirSync } from "node:fs"
import { createRequire } from "node:module"
import { dirname, join } from "node:path"
import { pathToFileURL } from "node:url"
import type * as Vite from "vite"
import * as RulesFiles from "../../layers/screens/RulesFiles.ts"

export const load = async (file: string): Promise<typeof Vite | null> => {
  let entry: string
  try {
    entry = createRequire(file).resolve("vite")
  } catch {
    return null
  }
  return import(/* @vite-ignore */ pathToFileURL(entry).href)
}

export const isApp = (directory: string): boolean =>
  existsSync(join(directory, "index.html")) && readdirSync(directory).some((name) => name.startsWith("vite.config."))

/** Relative URLs let the app work under any path. */
export const buildApp = async (vite: typeof Vite, root: string, outDir: string): Promise<void> =>
  void await vite.build({ root, base: "./", logLevel: "warn", build: { outDir, emptyOutDir: false } })

/** Bundles the rules with the packages that they import, except for those that the Worker provides. */
export const bundleRules = async (vite: typeof Vite, file: string): Promise<RulesFiles.Modules> => {
  const paths = Object.fromEntries([...RulesFiles.libraries].map(([name, bundle]) => [name, `./${bundle}.js`]))
  const { output: [{ code }] } = await vite.build({
    configFile: false,
    root: dirname(file),
    logLevel: "warn",
    publicDir: false,
    build: {
      write: false,
      modulePreload: false,
      chunkSizeWarningLimit: Infinity,
      rollupOptions: {
        input: file,
        external: Object.keys(paths),
        preserveEntrySignatures: "strict",
        output: { format: "es", inlineDynamicImports: true, paths }
      }
    }
  }) as Vite.Rollup.RollupOutput
  return { entry: "game.js", sources: new Map([["game.js", code]]) }
}
