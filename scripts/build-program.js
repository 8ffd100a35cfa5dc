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
import { libraryPatches } from "./libraryPatches.js"

const help = `Usage: node scripts/build-program.js DIRECTORY [program] [studies]

  program  the command
  studies  the studies in bench/`

const root = resolve(import.meta.dirname, "..")
const encodings = "@exodus/bytes/encoding-browser.js"
const addon = "node-datachannel"
const externals = ["@parcel/watcher", addon, "pg-native"]

/**
 * @param {string} dir
 * @param {import("rolldown").InputOptions & { write?: boolean }} input
 * @param {import("rolldown").OutputOptions} [output]
 */
const bundle = (dir, input, output = {}) =>
  build({
    cwd: root,
    platform: "node",
    tsconfig: false,
    external: externals,
    // Node has its own `TextDecoder`, so the program needs none of this package's tables.
    resolve: { alias: { [encodings]: join(root, "node_modules", encodings.replace(/js$/, "browser.js")) } },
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
 * Rolldown gives a chunk a getter for each export, in case its value changes. The largest chunk has nearly two thousand, which
 * take more memory than the constants and functions that they return. They end the chunk, so its source map still fits.
 * @type {import("rolldown").Plugin}
 */
const plainExports = {
  name: "plain-exports",
  renderChunk: (code) => {
    const constants = new Set(Array.from(code.matchAll(/^const ([\w$]+) =/gm), ([, name]) => name))
    const getter =
      /^Object\.defineProperty\(exports, .([\w$]+)., \{\s+enumerable: true,\s+get: function ?\(\) \{\s+return ([\w$]+);\s+\}\s+\}\);/gm
    return {
      code: code.replace(getter, (all, name, local) => constants.has(local) ? `exports.${name} = ${local};` : all),
      map: null
    }
  }
}

/**
 * The modules that these ones load at once. The graph of imports would overstate them, since it leads through the packages'
 * indexes to every module that any command uses. So this builds them, and sees what remains after tree-shaking.
 * @param {ReadonlyArray<string>} entries paths in src
 */
const loadedBy = async (...entries) => {
  const text = entries.map((entry, at) => `export * as _${at} from ${JSON.stringify(join(root, "src", entry))}`)
  /** @type {import("rolldown").Plugin} */
  const eager = {
    name: "eager",
    resolveId: (id, _, { kind }) => id === "\0all" ? id : kind === "dynamic-import" ? { id, external: true } : null,
    load: { filter: { id: /all$/ }, handler: (id) => id === "\0all" ? text.join("\n") : null }
  }
  const { output } = await bundle(
    root,
    { input: "\0all", plugins: [eager, libraryPatches], write: false },
    { sourcemap: false, minify: false }
  )
  return new Set(output[0].moduleIds)
}

/**
 * The chunks that `program/codeCache.js` caches: `peer` for a node of a peer cluster, `server` for one with a storage, `node` for
 * what both need, and `builtIn` for the built-in games. Other commands share them.
 */
const cachedChunks = ["node", "peer", "server", "builtIn"]

/** @returns {Promise<Array<import("rolldown").CodeSplittingGroup>>} */
const cachedGroups = async () => {
  const serve = ["programs/cli/CommandLine.ts", "programs/host/Serve.ts", "entries/GamesApi.ts"]
  const [peer, server, builtIn] = await Promise.all([
    loadedBy(...serve, "programs/play/Play.ts", "layers/node/LanNode.ts", "programs/node/Desyncs.ts"),
    loadedBy(...serve, "programs/cluster/Running.ts"),
    loadedBy("showcase/games/BuiltIn.ts")
  ])
  const chunkOf = (/** @type {string} */ id) => {
    const owners = Object.entries({ peer, server, builtIn }).filter(([, ids]) => ids.has(id))
    return owners.length > 1 ? "node" : owners[0]?.[0]
  }
  // A group takes the dependencies of its modules along, unless an earlier one has them.
  return cachedChunks.map((name) => ({ name, test: (id) => chunkOf(id) === name }))
}

/** `program/codeCache.js` can cache only a script, so the command is CommonJS. @param {string} dir */
const program = async (dir) => {
  const { output } = await bundle(
    dir,
    {
      input: {
        games: "src/entries/games.ts",
        main: "src/programs/main.ts",
        overview: "src/programs/overview.ts",
        own: "src/programs/own.ts",
        simulation: "src/programs/measure/simulate/worker.ts"
      },
      external: externals.filter((name) => name !== addon),
      plugins: [addonChunk, libraryPatches, plainExports]
    },
    {
      format: "cjs",
      strict: true,
      entryFileNames: "[name].cjs",
      chunkFileNames: ({ name }) => cachedChunks.includes(name) ? "[name].cjs" : "[name]-[hash].cjs",
      codeSplitting: { groups: await cachedGroups() }
    }
  )
  await bundle(dir, { input: "src/layers/sqlite/sqliteThreadMain.ts" })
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
      sqliteThreadMain: "src/layers/sqlite/sqliteThreadMain.ts"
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
