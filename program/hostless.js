#!/usr/bin/env node
/** The `hostless` command: loads the built program. */
import "./oldNode.js"
import { existsSync } from "node:fs"
// The default export, because on an old Node a missing named export fails before the version check can run.
import module from "node:module"
import { basename, dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { runCached } from "./codeCache.js"
import { sizeHeapByLoad, startEfficiently } from "./heap.js"
import { gameFile, problemWith, withGameInPlace } from "./own.js"
import { runStudy, studyOf } from "./studies.js"
import "./v8.js"

/** @param {string} path */
const at = (path) => fileURLToPath(new URL(path, import.meta.url))

const args = withGameInPlace(process.argv.slice(2))
process.argv = [...process.argv.slice(0, 2), ...args]
const isServer = ["serve", "runner", "gateway"].includes(args[0] ?? "")
const isOverview = args.length === 0 || (args.length === 1 && ["--help", "-h", "--version"].includes(args[0] ?? ""))
/** Cached code starts faster and spares the parser's 30 MB, but has no source map. */
const isCached = (args[0] === "play" || isServer) && !process.sourceMapsEnabled

const waitingChunks = new Set(["builtIn", "node", "peer", "server"])

/** Runs one of the program's chunks from the code cache, unless it is another file or has run. @param {string} directory @param {string} chunk */
const runChunk = (directory, chunk) => {
  const file = join(directory, `${chunk}.cjs`)
  if (!waitingChunks.delete(chunk) || file in module.createRequire(file).cache) return
  // A cache holds the functions that have run, and a server runs others than a player's node.
  const name = `${isServer ? "serve" : "play"}-${chunk}-${process.version}-${process.arch}`
  const cacheFile = join(directory, `../../.cache/${name}.bin`)
  runCached(file, cacheFile, isServer, (path) => runChunk(directory, basename(path, ".cjs")))
}

/** @param {string | null} own the file of the user's own game, if the command line names one */
const runProgram = async (own) => {
  const entry = `dist/program/${isOverview ? "help.cjs" : own === null ? "main.cjs" : "own.cjs"}`
  // `hostless-cli` has dist/ next to this file; a checkout and the `hostless` package have it one level up.
  const main = existsSync(at(entry)) ? at(entry) : at(`../${entry}`)
  const build = at("../scripts/build.js")

  // A fresh clone is built on first use, with progress on stderr. A package is already built.
  if (!existsSync(main) && existsSync(build)) {
    const part = own === null ? ["--to-play"] : []
    const { spawnSync } = await import("node:child_process")
    spawnSync(process.execPath, [build, "--if-needed", ...part], { stdio: ["ignore", 2, 2] })
  }
  const problem = !existsSync(main)
    ? existsSync(build)
      ? "hostless is not built, and the build failed. Run \"npm ci\" in its directory, then try again."
      : "This copy of hostless was installed without being built. Install it again, without --ignore-scripts."
    : own === null
    ? null
    : problemWith(own)
  if (problem !== null) {
    console.error(problem)
    process.exitCode = 1
  } else {
    // By default, `serve` runs a built-in game among peers. If its options choose otherwise, it loads the other chunk too.
    const isPeer = args[0] === "play" || (args[0] === "serve" && own === null)
    if (isServer && !isPeer) startEfficiently()
    for (const chunk of isCached ? ["node", isPeer ? "peer" : "server"] : []) runChunk(dirname(main), chunk)
    module.createRequire(main)(main)
    if (isServer) sizeHeapByLoad()
  }
}

const study = studyOf(args)
await (study === null ? runProgram(gameFile(args)) : runStudy(study))
