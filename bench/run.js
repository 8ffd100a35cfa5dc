#!/usr/bin/env node
/**
 * `npm run bench -- STUDY`: rebuilds whatever has changed, including the program because studies start nodes. Then runs
 * the study in this process, with the same V8 flags as a node.
 */
import { spawnSync } from "node:child_process"
import { fileURLToPath } from "node:url"
import "../program/v8.js"

const build = fileURLToPath(new URL("../scripts/build.js", import.meta.url))

// Keep standard output for the study.
const { error, status, signal } = spawnSync(process.execPath, [build, "--studies", "--if-needed"], {
  stdio: ["ignore", 2, 2]
})

if (error !== undefined || status !== 0) {
  console.error(
    `hostless: the build failed${error === undefined ? "" : ` (${error.message})`}, so nothing was run.`
  )
  process.exitCode = status ?? (signal === "SIGINT" ? 130 : 1)
} else {
  await import(new URL("../.cache/bench/main.js", import.meta.url).href)
}
