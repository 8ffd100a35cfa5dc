#!/usr/bin/env node
/** The `hostless` command: loads the built program. */
import "./oldNode.js"
import { spawnSync } from "node:child_process"
import { existsSync } from "node:fs"
import { fileURLToPath, pathToFileURL } from "node:url"
import { gameFile, takeLibraryOf } from "./own.js"
import { runStudy, studyOf } from "./studies.js"
import "./v8.js"

/** @param {string} path */
const at = (path) => fileURLToPath(new URL(path, import.meta.url))

/** @param {string | null} own the file of the user's own game, if the command line names one */
const runProgram = async (own) => {
  const entry = `dist/program/${own === null ? "main" : "own"}.js`
  // `hostless-cli` has dist/ next to this file; a checkout and the `hostless` package have it one level up.
  const main = existsSync(at(entry)) ? at(entry) : at(`../${entry}`)
  const build = at("../bin/build.js")

  // A fresh clone is built on first use, with progress on stderr. A package is already built.
  if (!existsSync(main) && existsSync(build)) {
    const part = own === null ? ["--to-play"] : []
    spawnSync(process.execPath, [build, "--if-needed", ...part], { stdio: ["ignore", 2, 2] })
  }
  const problem = !existsSync(main)
    ? existsSync(build)
      ? "hostless is not built, and the build failed. Run \"npm ci\" in its directory, then try again."
      : "This copy of hostless was installed without being built. Install it again, without --ignore-scripts."
    : own === null
    ? null
    : takeLibraryOf(own, main)
  if (problem === null) {
    await import(pathToFileURL(main).href)
  } else {
    console.error(problem)
    process.exitCode = 1
  }
}

const args = process.argv.slice(2)
const study = studyOf(args)
await (study === null ? runProgram(gameFile(args)) : runStudy(study))
