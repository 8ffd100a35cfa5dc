import { appendFileSync, readFileSync } from "node:fs"
import { dirname, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { defineConfig, mergeConfig, normalizePath, type Plugin, type UserConfig } from "vite"

/**
 * Splits libraries from the program. One large file takes more memory to compile than several small ones, and keeps it.
 */
const chunkOf = (id: string): string | undefined => {
  // Only runners and gateways need these, so they stay in the chunks that import them.
  if (/@effect\/(?:cluster|rpc|opentelemetry|sql|experimental)\//.test(id)) return undefined
  const [, name] = /node_modules\/(effect|@effect|msgpackr|ws)\//.exec(id) ?? []
  return name === undefined || name === "effect" ? name : "packages"
}

/**
 * Bundles the program into a few chunks. They load in a third of the time of its hundreds of modules, and a smaller
 * process exits sooner when killed, which shortens failover. Whitespace is removed but names are kept, and `node
 * --enable-source-maps` shows where an error came from. The studies in bench/ are built the same way.
 */
export const built = (outDir: string, input: Readonly<Record<string, string>>): UserConfig => ({
  // Disable the optional native add-ons of `ws` and `msgpackr`: a bundle cannot find them, and they have JavaScript
  // fallbacks.
  define: {
    "process.env.WS_NO_BUFFER_UTIL": "\"1\"",
    "process.env.WS_NO_UTF_8_VALIDATE": "\"1\"",
    "process.env.MSGPACKR_NATIVE_ACCELERATION_DISABLED": "\"true\""
  },
  esbuild: {
    // A single non-ASCII character makes V8 store the whole file with two bytes per character.
    charset: "ascii",
    legalComments: "none",
    minifyIdentifiers: false,
    minifySyntax: false,
    minifyWhitespace: true
  },
  // SQLite loads its WebAssembly from next to its own file. Only Raft's storage thread imports it.
  ssr: { noExternal: true, external: ["@parcel/watcher", "node-datachannel", "node-sqlite3-wasm", "pg-native"] },
  build: {
    ssr: true,
    outDir,
    // `bin/build.js` passes a fresh directory, which two builds share.
    emptyOutDir: false,
    target: "node20",
    minify: "esbuild",
    sourcemap: true,
    rollupOptions: {
      input: { ...input },
      // No external module is imported for its side effects alone.
      treeshake: { moduleSideEffects: "no-external" },
      output: {
        entryFileNames: "[name].js",
        chunkFileNames: "[name]-[hash].js",
        manualChunks: chunkOf,
        sourcemapExcludeSources: true
      }
    }
  }
})

/** With forward slashes on every system, like the paths that it is compared with. */
const source = normalizePath(fileURLToPath(new URL("src/", import.meta.url)))

/** Leaves Effect and the library out of the bundle. `program/resolve.js` resolves them at run time. */
const withoutLibrary: Plugin = {
  name: "without-library",
  enforce: "pre",
  resolveId: (id, importer) => {
    if (/^(?:effect|@effect\/platform(?:-node)?)(?:\/|$)/.test(id)) return { id, external: true }
    if (importer === undefined || !id.startsWith(".")) return null
    const path = normalizePath(resolve(dirname(importer), id))
    const [, file] = path.startsWith(source) &&
        /^((?:core|games|layers|protocol|services|simulation|webrtc)\/.*)\.ts$/.exec(path.slice(source.length))
      || []
    return file === undefined ? null : { id: `hostless/dist/${file}.js`, external: true }
  }
}

/** Vite lists only the packages in node_modules, and `noise-handshake` is copied into the source. */
const withNotice: Plugin = {
  name: "with-notice",
  writeBundle: ({ dir = "" }) =>
    appendFileSync(resolve(dir, "licences.md"), `\n#${readFileSync(new URL("NOTICE.md", import.meta.url), "utf8")}`)
}

/** `charset` leaves regular expressions as they are. */
const inAscii: Plugin = {
  name: "in-ascii",
  generateBundle: (_, bundle) => {
    const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`
    for (const file of Object.values(bundle)) {
      if (file.type === "chunk") file.code = file.code.replace(/[\u0080-\uffff]/g, escaped)
    }
  }
}

/** One CommonJS script, which `program/codeCache.js` can cache, and the chunks that it loads on demand. */
const asScript = {
  format: "cjs",
  entryFileNames: "[name].cjs",
  chunkFileNames: "[name]-[hash].cjs",
  dynamicImportInCjs: false
} as const

/**
 * `--mode own` builds the program for users' games, which bring their own Effect and library. `--mode play` builds
 * `hostless play` alone.
 */
export default defineConfig(({ mode }) => {
  if (mode === "play") {
    const config = built("dist/program", { play: "src/programs/playMain.ts" })
    const rollupOptions = { ...config.build?.rollupOptions, output: asScript }
    return { ...config, plugins: [inAscii], build: { ...config.build, rollupOptions, sourcemap: false } }
  }
  if (mode === "own") {
    const input = { own: "src/programs/own.ts", ownSimulation: "src/programs/simulate/worker.ts" }
    return { ...built("dist/program", input), plugins: [withoutLibrary] }
  }
  const program = built("dist/program", {
    main: "src/programs/main.ts",
    simulation: "src/programs/simulate/worker.ts",
    storageThreadMain: "src/layers/raft/storageThreadMain.ts"
  })
  return mergeConfig(program, {
    plugins: [withNotice],
    build: { license: { fileName: "licences.md" }, ssrEmitAssets: true }
  })
})
