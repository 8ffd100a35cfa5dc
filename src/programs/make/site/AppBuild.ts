/**
 * Builds a project's Vite app. The shell, the node's Worker and the rules are entries of the same build, so that all share
 * their chunks and a player downloads Effect once.
 */
import { existsSync } from "node:fs"
import { createRequire } from "node:module"
import { join, resolve } from "node:path"
import type * as Vite from "vite"
import type { AnyGame } from "../../../games/Game.ts"
import * as HashedOutput from "../../../tools/vite/HashedOutput.ts"
import * as ProjectEffect from "../../../tools/vite/ProjectEffect.ts"
import { browsers } from "../../../tools/vite/Rules.ts"
import { withLoopGuards } from "./LoopGuards.ts"

/** The paths of the entries in the site, and the `code` of the rules' modules without that of packages. */
export type Entries = Readonly<Record<"shell" | "worker" | "rules", string>> & {
  /** Missing if the Worker includes its engine. */
  readonly engine?: string
  readonly code: ReadonlyArray<string>
}

export const isApp = ({ build, root }: Vite.ResolvedConfig): boolean =>
  existsSync(join(root, "index.html")) || JSON.stringify(build.rollupOptions.input ?? "").includes(".html\"")

/** An app that arranges its own chunks could put code that needs a document into the Worker. */
const canShare = ({ build: { rollupOptions: { output = {} } } }: Vite.ResolvedConfig): boolean =>
  !Array.isArray(output) && !Object.keys(output).some((name) => /Chunks$|^(?:inline|format|codeSplitting)/.test(name))

/** The entry and the modules that it imports, directly or through others that are wanted. */
const modulesFrom = (
  context: Vite.Rollup.PluginContext,
  entry: string,
  isWanted: (id: string) => boolean
): ReadonlyArray<string> => {
  const ids = new Set([entry])
  for (const id of ids) {
    const { dynamicallyImportedIds = [], importedIds = [] } = context.getModuleInfo(id) ?? {}
    for (const other of [...importedIds, ...dynamicallyImportedIds].filter(isWanted)) ids.add(other)
  }
  return [...ids]
}

const adding = (game: AnyGame, file: string, prebuilt: string, done: (entries: Entries) => void): Vite.Plugin => {
  const library = join(createRequire(file).resolve("hostless/package.json"), "../dist")
  const node: Readonly<Record<string, string>> = game.ordering === "committed"
    ? { worker: join(library, "worker/ownCommitted.js") }
    : { worker: join(library, "worker/ownTick.js"), engine: join(library, "worker/tickEngine.js") }
  const modules = { shell: join(library, "browser/shell/main.js"), ...node, rules: file }
  const code: Array<string> = []
  /** The rules and their packages, except those on which the node itself runs. */
  let guarded: ReadonlySet<string> = new Set()
  let references: ReadonlyArray<readonly [name: string, reference: string]> = []
  return {
    name: "hostless:site",
    enforce: "pre",
    config: ({ build, root = "." }) => ({
      resolve: { dedupe: ProjectEffect.dedupeIn(resolve(root)) },
      build: {
        ...build?.target === undefined && { target: browsers },
        // Vite preloads the chunks of a dynamic import through the document, which a Worker lacks.
        modulePreload: { resolveDependencies: (_file, all, { hostType }) => hostType === "html" ? all : [] }
      }
    }),
    buildStart() {
      references = Object.entries(modules).map((
        [name, id]
      ) => [name, this.emitFile({ type: "chunk", id, name, preserveSignature: "strict" })])
    },
    resolveId: (id, importer) =>
      id === "qrcode" && importer?.includes("/browser/shell/") ? join(prebuilt, "qr", "qrcode.js") : null,
    async buildEnd(error) {
      if (error !== undefined) return
      const entry = (await this.resolve(file))?.id ?? file
      const isOwn = (id: string): boolean =>
        !id.includes("/node_modules/") && !id.startsWith("\0") && !resolve(id).startsWith(library)
      code.push(...modulesFrom(this, entry, isOwn).map((id) => this.getModuleInfo(id)?.code ?? ""))
      const mayLoop = (id: string): boolean => !id.includes("/node_modules/effect/") && !resolve(id).startsWith(library)
      guarded = new Set(modulesFrom(this, entry, mayLoop).filter((id) => !id.startsWith("\0")))
    },
    renderChunk: {
      order: "post",
      handler: async (chunk, { moduleIds }, { sourcemap }) => {
        if (!moduleIds.some((id) => guarded.has(id))) return null
        const text = await withLoopGuards(chunk)
        return { code: String(text), map: sourcemap ? text.generateMap({ hires: "boundary" }) : null }
      }
    },
    generateBundle() {
      const paths = Object.fromEntries(references.map(([name, reference]) => [name, this.getFileName(reference)]))
      done({ ...paths as Omit<Entries, "code">, code })
    }
  }
}

/** Replaces Vite's warning about large chunks with one that leaves out the node's Worker, which the app cannot shrink. */
const warningOfSize = (kilobytesMax: number): Vite.Plugin => ({
  name: "hostless:chunk-size",
  config: () => ({ build: { chunkSizeWarningLimit: Infinity } }),
  writeBundle(_options, bundle) {
    for (const file of Object.values(bundle)) {
      if (file.type !== "chunk" || file.moduleIds.some((id) => /\/worker\/(?:runWith|tickEngine)\.js$/.test(id))) {
        continue
      }
      const kilobytes = Math.round(file.code.length / 1_000)
      if (kilobytes <= kilobytesMax) continue
      this.warn(`${file.fileName} is ${kilobytes} kB. Split it with import(), or raise build.chunkSizeWarningLimit.`)
    }
  }
})

/** Returns null if the app was built without the entries. Relative URLs let it work under any path. */
export const write = async (
  vite: typeof Vite,
  config: Vite.ResolvedConfig,
  { file, game, prebuilt }: { readonly game: AnyGame; readonly file: string; readonly prebuilt: string },
  outDir: string
): Promise<Entries | null> => {
  let entries: Entries | null = null
  const plugins = canShare(config)
    ? [adding(game, file, prebuilt, (found) => entries = found), warningOfSize(config.build.chunkSizeWarningLimit)]
    : []
  // The project may not use the plugin, which does the same.
  if (!config.plugins.some(({ name }) => name === "hostless")) {
    const { ofWorkers, write } = HashedOutput.recorder()
    plugins.push({
      name: "hostless:hashed-names",
      config: () => ({ worker: { plugins: ofWorkers } }),
      writeBundle: write
    })
  }
  await vite.build({ mode: config.mode, base: "./", logLevel: "warn", plugins, build: { outDir, emptyOutDir: false } })
  return entries
}
