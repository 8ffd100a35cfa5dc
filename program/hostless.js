#!/usr/bin/env node
/** The `hostless` command: loads the built program. */
import "./oldNode.js"
import { existsSync } from "node:fs"
// The default export, because on an old Node a missing named export fails before the version check can run.
import module from "node:module"
import { fileURLToPath, pathToFileURL } from "node:url"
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
/** A command loads its modules on demand, and has usually done so by then. */
const loadedAfterMs = 2_000

/** @param {string | null} own the file of the user's own game, if the command line names one */
const runProgram = async (own) => {
  const entry = `dist/program/${isOverview ? "help.js" : own === null ? "main.js" : "own.js"}`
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
    // By default, `serve` runs a built-in game among peers.
    const isPeer = args[0] === "serve" && own === null
    if (isServer && !isPeer) startEfficiently()
    // After the flags, because V8 accepts cached code only with the flags that it was compiled with.
    module.enableCompileCache()
    await import(pathToFileURL(main).href)
    // Node would write the cache at exit, which a killed node never reaches.
    setTimeout(module.flushCompileCache, loadedAfterMs).unref()
    if (isServer) setTimeout(sizeHeapByLoad, loadedAfterMs).unref()
  }
}

const study = studyOf(args)
await (study === null ? runProgram(gameFile(args)) : runStudy(study))
