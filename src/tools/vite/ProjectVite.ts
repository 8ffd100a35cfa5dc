/** Finds a game's project, and the Vite that it has installed. hostless itself ships no bundler. */
import { existsSync } from "node:fs"
import { createRequire } from "node:module"
import { dirname, join } from "node:path"
import { pathToFileURL } from "node:url"
import type * as Vite from "vite"

export interface Project {
  /** The nearest directory above the game that has a Vite config or a package.json. */
  readonly directory: string
  readonly hasConfig: boolean
  /** The path of Vite's module, or null if it is not installed. */
  readonly vite: string | null
}

/** Not Vite's main entry, which is a CommonJS stub in Vite 5. */
const viteOf = (file: string): string | null => {
  try {
    return join(createRequire(file).resolve("vite/package.json"), "../dist/node/index.js")
  } catch {
    return null
  }
}

/** `file` is the absolute path of the game's module. */
export const find = (file: string): Project => {
  for (let directory = dirname(file); directory !== dirname(directory); directory = dirname(directory)) {
    const hasConfig = ["js", "mjs", "ts", "cjs", "mts", "cts"].some((kind) =>
      existsSync(join(directory, `vite.config.${kind}`))
    )
    if (hasConfig || existsSync(join(directory, "package.json"))) return { directory, hasConfig, vite: viteOf(file) }
  }
  return { directory: dirname(file), hasConfig: false, vite: viteOf(file) }
}

/** Commands run the rules as `vite build` compiles them for the page. */
export const modeOf = (env: NodeJS.ProcessEnv): string => env["HOSTLESS_MODE"] || "production"

export const isReadOnly = (error: unknown): boolean =>
  /^(?:EACCES|EPERM|EROFS)$/.test((error as NodeJS.ErrnoException).code ?? "")

/** Vite's usual loader writes a temporary file. */
const configOf = (vite: typeof Vite, mode: string): Promise<Vite.ResolvedConfig> =>
  vite.resolveConfig({ mode, logLevel: "silent" }, "build", mode).catch((error: unknown) => {
    if (!isReadOnly(error)) throw error
    return vite.resolveConfig({ mode, logLevel: "silent", configLoader: "runner" }, "build", mode)
      .catch(() => Promise.reject(error))
  })

/** Loads Vite and the project's config. Vite resolves paths against the working directory, so `use` runs in the project. */
export const using = async <A>(
  project: Project,
  use: (vite: typeof Vite, config: Vite.ResolvedConfig) => Promise<A>
): Promise<A> => {
  if (project.vite === null) {
    throw new Error(`Vite is not installed in ${project.directory}. Run "npm install --save-dev vite" there.`)
  }
  const directory = process.cwd()
  const { NODE_ENV } = process.env
  const mode = modeOf(process.env)
  process.chdir(project.directory)
  // It decides `import.meta.env.DEV`, which must not differ between a node and the page.
  process.env["NODE_ENV"] = mode === "development" ? mode : "production"
  try {
    const vite: typeof Vite = await import(/* @vite-ignore */ pathToFileURL(project.vite).href)
    const major = parseInt(vite.version)
    if (!(major >= 5)) throw new Error(`hostless needs Vite 5 or newer, but the project has Vite ${major || "2"}.`)
    return await use(vite, await configOf(vite, mode))
  } finally {
    process.chdir(directory)
    if (NODE_ENV === undefined) delete process.env["NODE_ENV"]
    else process.env["NODE_ENV"] = NODE_ENV
  }
}

/** What the plugin's `api` reports to `hostless build`. */
export interface PluginFacts {
  readonly hasServerFile: () => boolean
}

export const hasServerFile = ({ plugins }: Vite.ResolvedConfig): boolean =>
  plugins.some(({ api, name }) => name === "hostless" && (api as Partial<PluginFacts> | undefined)?.hasServerFile?.())
