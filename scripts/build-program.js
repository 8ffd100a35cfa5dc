#!/usr/bin/env node
/**
 * Bundles the `hostless` command with its dependencies. Without their unused code it starts sooner, and a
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
    external: ["@parcel/watcher", "node-datachannel", "pg-native"],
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

/** @param {string} dir */
const program = async (dir) => {
  const { output } = await bundle(dir, {
    input: {
      games: "src/entries/games.ts",
      main: "src/programs/main.ts",
      overview: "src/programs/overview.ts",
      own: "src/programs/own.ts",
      simulation: "src/programs/measure/simulate/worker.ts"
    },
    plugins: [libraryPatches]
  })
  await bundle(dir, { input: "src/layers/sqlite/sqliteThreadMain.ts" })
  await bundle(dir, { input: "src/programs/rules/compiler.ts" })
  await bundle(dir, { input: "src/programs/help.ts" })
  writeFileSync(join(dir, "overview.json"), execFileSync(process.execPath, [join(dir, "overview.js")]))
  for (const name of ["overview.js", "overview.js.map"]) rmSync(join(dir, name), { force: true })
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
