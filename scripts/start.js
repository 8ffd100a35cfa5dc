#!/usr/bin/env node
/**
 * `npm start`: builds if anything has changed, then plays gather. Arguments are passed on: `npm start -- --help`.
 *
 * The program runs in this process, so signals and the exit code need no forwarding.
 */
import "../program/oldNode.js"
import { spawnSync } from "node:child_process"
import { fileURLToPath } from "node:url"
import { startOptions } from "./startOptions.js"

const unknown = process.argv.slice(2).find((arg) =>
  arg.startsWith("--") && !startOptions.includes(arg.trim().toLowerCase().split("=")[0] ?? "")
)
if (unknown !== undefined) {
  console.error(`hostless: unknown option ${unknown}. "npm start -- --help" lists the options.`)
  process.exit(1)
}

const hostless = fileURLToPath(new URL("../bin/hostless.js", import.meta.url))
const build = fileURLToPath(new URL("build.js", import.meta.url))

const { error, status, signal } = spawnSync(process.execPath, [build, "--if-needed", "--to-play"], { stdio: "inherit" })

if (error !== undefined || status !== 0) {
  console.error(
    `hostless: the build failed${error === undefined ? "" : ` (${error.message})`}, so nothing was started.`
  )
  process.exitCode = status ?? (signal === "SIGINT" ? 130 : 1)
} else {
  process.argv = [process.execPath, hostless, "play", "gather", ...process.argv.slice(2)]
  await import("../bin/hostless.js")
}
