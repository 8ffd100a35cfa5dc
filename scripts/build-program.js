#!/usr/bin/env node
/**
 * Bundles the `hostless` command into a few chunks. They load in a third of the time of its hundreds of modules, and a
 * smaller process exits sooner when killed, which shortens failover. The code is not minified, so stack traces show
 * real names and readable lines. In a checkout, `node --enable-source-maps` also shows the source files.
 */
import { execFileSync } from "node:child_process"
import { readFileSync, rmSync, writeFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { build } from "rolldown"
import { licencesOf, packagesOf } from "./bundling.js"

const help = `Usage: node scripts/build-program.js DIRECTORY [program] [studies]

  program  the command
  studies  the studies in bench/`

const root = resolve(import.meta.dirname, "..")
const addon = "node-datachannel"
/** SQLite loads its WebAssembly from next to its own file. Only Raft's storage thread and the conversion import it. */
const externals = ["@parcel/watcher", addon, "node-sqlite3-wasm", "pg-native"]

/**
 * @param {string} dir
 * @param {import("rolldown").InputOptions} input
 * @param {import("rolldown").OutputOptions} [output]
 */
const bundle = (dir, input, output = {}) =>
  build({
    cwd: root,
    platform: "node",
    tsconfig: false,
    external: externals,
    // No external module is imported for its side effects alone.
    treeshake: { moduleSideEffects: (_, isExternal) => isExternal ? false : undefined },
    checks: { ineffectiveDynamicImport: false, pluginTimings: false },
    transform: {
      target: "node26",
      // A bundle cannot find the optional native add-ons of `ws` and `msgpackr`, which have JavaScript fallbacks.
      define: {
        "import.meta.env": "undefined",
        "process.env.WS_NO_BUFFER_UTIL": "\"1\"",
        "process.env.WS_NO_UTF_8_VALIDATE": "\"1\"",
        "process.env.MSGPACKR_NATIVE_ACCELERATION_DISABLED": "\"true\""
      }
    },
    ...input,
    output: {
      dir,
      sourcemap: true,
      sourcemapExcludeSources: true,
      comments: false,
      minifyInternalExports: false,
      minify: {
        compress: false,
        mangle: false,
        // A single non-ASCII character makes V8 store the whole file with two bytes per character.
        codegen: { asciiOnly: true, removeWhitespace: false }
      },
      ...output
    }
  })

/**
 * Code from the cache cannot use `import()`, so the optional add-on is required by a chunk of its own.
 * @type {import("rolldown").Plugin}
 */
const addonChunk = {
  name: "addon-chunk",
  resolveId: {
    filter: { id: /^node-datachannel$/ },
    handler: (id, _, { kind }) => kind === "dynamic-import" ? "\0addon" : { id, external: true }
  },
  load: { filter: { id: /addon$/ }, handler: (id) => id === "\0addon" ? `module.exports = require("${addon}")` : null }
}

/**
 * Names the chunks that `program/codeCache.js` caches: `peer` for a node of a peer cluster, `server` for one with a storage, and
 * `node` for what both need. Other commands share them.
 * @returns {import("rolldown").CodeSplittingNameFunction}
 */
const cachedChunks = () => {
  /** @type {ReadonlyArray<ReadonlySet<string>> | undefined} */
  let sets
  return (id, context) => {
    const importedBy = (/** @type {ReadonlyArray<string>} */ ...entries) => {
      const ids = new Set(
        ["cli/CommandLine.ts", "host/Serve.ts", ...entries].map((one) => join(root, "src/programs", one))
      )
      for (const one of ids) context.getModuleInfo(one)?.importedIds.forEach((imported) => ids.add(imported))
      return ids
    }
    sets ??= [importedBy("play/Play.ts"), importedBy("cluster/Running.ts")]
    const [isOfPeer, isOfServer] = sets.map((ids) => ids.has(id))
    return isOfPeer && isOfServer ? "node" : isOfPeer ? "peer" : isOfServer ? "server" : null
  }
}

/** `program/codeCache.js` can cache only a script, so the command is CommonJS. @param {string} dir */
const program = async (dir) => {
  const { output } = await bundle(
    dir,
    {
      input: {
        main: "src/programs/main.ts",
        overview: "src/programs/overview.ts",
        own: "src/programs/own.ts",
        simulation: "src/programs/measure/simulate/worker.ts"
      },
      external: externals.filter((name) => name !== addon),
      plugins: [addonChunk]
    },
    {
      format: "cjs",
      strict: true,
      entryFileNames: "[name].cjs",
      chunkFileNames: ({ name }) => ["node", "peer", "server"].includes(name) ? "[name].cjs" : "[name]-[hash].cjs",
      codeSplitting: { groups: [{ name: cachedChunks() }] }
    }
  )
  await bundle(dir, { input: "src/layers/consensus/raft/storageThreadMain.ts" })
  await bundle(dir, { input: "src/layers/storage/sqlite/sqliteThreadMain.ts" })
  await bundle(dir, { input: "src/programs/rules/compiler.ts" }, { format: "cjs", entryFileNames: "[name].cjs" })
  await bundle(dir, { input: "src/programs/help.ts" }, { format: "cjs", entryFileNames: "[name].cjs" })
  writeFileSync(join(dir, "overview.json"), execFileSync(process.execPath, [join(dir, "overview.cjs")]))
  for (const name of ["overview.cjs", "overview.cjs.map"]) rmSync(join(dir, name), { force: true })
  const licences = licencesOf(root, "Third-party licences in the program", packagesOf(root, output))
  writeFileSync(join(dir, "licences.md"), `${licences}\n\n#${readFileSync(join(root, "NOTICE.md"), "utf8")}`)
}

/** @param {string} dir */
const studies = (dir) =>
  bundle(dir, {
    input: {
      main: "bench/main.ts",
      flooder: "bench/flood/flooder.ts",
      frames: "bench/frames/node.ts",
      raftNode: "bench/raft/node.ts",
      storageThreadMain: "src/layers/consensus/raft/storageThreadMain.ts"
    },
    // `feel` plays the arena template.
    resolve: { alias: { "hostless/games": join(root, "src/entries/games.ts") } }
  })

/** @type {Readonly<Record<string, (dir: string) => Promise<unknown>>>} */
const parts = { program, studies }
const [directory = "", ...names] = process.argv.slice(2)
if (names.length === 0 || !names.every((name) => Object.hasOwn(parts, name))) {
  console.log(help)
  process.exit(["--help", "-h"].includes(directory) ? 0 : 2)
}
await Promise.all(names.map((name) => parts[name](resolve(directory))))
