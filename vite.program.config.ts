import { dirname, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { defineConfig, mergeConfig, type Plugin, type UserConfig } from "vite"

/** Libraries apart from the program. A large file takes more memory to compile than several small ones, and keeps it. */
const chunkOf = (id: string): string | undefined => {
  // These go with what loads them: only runners and gateways do.
  if (/@effect\/(?:cluster|rpc|opentelemetry|sql|experimental)\//.test(id)) return undefined
  const [, name] = /node_modules\/(effect|@effect|msgpackr|ws)\//.exec(id) ?? []
  return name === undefined || name === "effect" ? name : "packages"
}

/**
 * The program in a few pieces: they load in a third of the time that its hundreds of modules take, and a smaller process
 * is gone sooner when it is killed, which its peers notice sooner. So it goes without white space, but with all its
 * names, and `node --enable-source-maps` shows where an error came from. What the studies in bench/ run is built alike.
 */
export const built = (outDir: string, input: Readonly<Record<string, string>>): UserConfig => ({
  // Optional native helpers of `ws` and `msgpackr`: a bundle cannot find them, and plain JavaScript does the same.
  define: {
    "process.env.WS_NO_BUFFER_UTIL": "\"1\"",
    "process.env.WS_NO_UTF_8_VALIDATE": "\"1\"",
    "process.env.MSGPACKR_NATIVE_ACCELERATION_DISABLED": "\"true\""
  },
  esbuild: {
    // One character beyond ASCII and the whole file takes two bytes for each.
    charset: "ascii",
    legalComments: "none",
    minifyIdentifiers: false,
    minifySyntax: false,
    minifyWhitespace: true
  },
  // SQLite finds its machine code next to its own file; only Raft's storage loads it, in a thread of its own.
  ssr: { noExternal: true, external: ["@parcel/watcher", "node-sqlite3-wasm", "pg-native"] },
  build: {
    ssr: true,
    outDir,
    // `bin/build.js` names a new directory, and two builds go there.
    emptyOutDir: false,
    target: "node20",
    minify: "esbuild",
    sourcemap: true,
    rollupOptions: {
      input: { ...input },
      // Nothing is imported from outside for its effects alone.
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

const source = fileURLToPath(new URL("src/", import.meta.url))

/** Leaves Effect and the library out: `program/resolve.js` finds them where the program runs. */
const withoutLibrary: Plugin = {
  name: "without-library",
  enforce: "pre",
  resolveId: (id, importer) => {
    if (/^(?:effect|@effect\/platform(?:-node)?)(?:\/|$)/.test(id)) return { id, external: true }
    if (importer === undefined || !id.startsWith(".")) return null
    const path = resolve(dirname(importer), id).replaceAll("\\", "/")
    const [, file] =
      path.startsWith(source) && /^((?:core|games|layers|protocol|services)\/.*)\.ts$/.exec(path.slice(source.length))
      || []
    return file === undefined ? null : { id: `hostless/dist/${file}.js`, external: true }
  }
}

/** `--mode own`: the program for games of the user's own, which bring Effect and the library. */
export default defineConfig(({ mode }) => {
  if (mode === "own") {
    return { ...built("dist/program", { own: "src/programs/own.ts" }), plugins: [withoutLibrary] }
  }
  const program = built("dist/program", {
    main: "src/programs/main.ts",
    simulation: "src/programs/simulate/worker.ts",
    storageThreadMain: "src/layers/raft/storageThreadMain.ts"
  })
  return mergeConfig(program, { build: { license: { fileName: "licences.md" }, ssrEmitAssets: true } })
})
