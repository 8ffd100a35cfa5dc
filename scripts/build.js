#!/usr/bin/env node
/**
 * Builds dist: the browser client with Vite, and the other parts with the `build-*.js` scripts next to this one.
 *
 * Everything is written to a directory next to dist, which replaces dist at the end. A failed build therefore leaves
 * the old dist intact, outputs without a source disappear, and concurrent builds do not mix.
 */
import { spawn } from "node:child_process"
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import "../program/oldNode.js"

const help = `Usage: node scripts/build.js [--if-needed] [--to-play | --studies]

Builds dist/ from src/: the library, the program, the browser client, the Worker for tabs, the inspector and the lab.

  --if-needed  skip the build if no source has changed since the last one
  --to-play    build only what the built-in games need: not the library
  --studies    also build bench/ into .cache/bench/, for "npm run bench"
  --help       show this help`

const root = join(dirname(fileURLToPath(import.meta.url)), "..")
/** Marker files. Their modification time is when the last full build, or the last `--to-play` build, started. */
const stamps = { all: ".built", play: ".playable" }
const page = join(root, "src/showcase/page/index.html")

/**
 * A build output and how to produce it.
 * @typedef {{
 *   what: string
 *   directory: string
 *   inputs: ReadonlyArray<string>
 *   stamp: string
 *   steps: (next: string) => Promise<void>
 * }} Target
 */

/** @param {string} next */
const toPlay = (next) => [
  script("program", "build-program.js", join(next, "program"), "program"),
  ...(existsSync(page)
    ? [
      bundle("browser client", "vite.config.ts", join(next, "web"), "--emptyOutDir", "false"),
      script("lab", "build-lab.js", join(next, "lab")),
      script("inspector", "build-inspector.js", join(next, "inspector")),
      script("Worker", "build-tab.js", join(next, "tab"))
    ]
    : [])
]

/** @type {Target} */
const dist = {
  what: "the library, the program and its page",
  directory: join(root, "dist"),
  stamp: stamps.all,
  inputs: [
    "src",
    "docs/tutorial",
    "docs/lab.md",
    "docs/openapi.json",
    "package.json",
    "tsconfig.json",
    "tsconfig.build.json",
    "vite.config.ts",
    "scripts"
  ],
  steps: async (next) => {
    await together([
      script("declarations", "build-declarations.js", next),
      script("library", "build-library.js", next),
      script("CommonJS copy", "build-commonjs.js", join(next, "commonjs")),
      ...toPlay(next)
    ])
  }
}

/** @type {Target} */
const playable = {
  ...dist,
  what: "the program and its page",
  stamp: stamps.play,
  steps: (next) => together(toPlay(next))
}

/** @type {Target} */
const studies = {
  what: "the studies",
  directory: join(root, ".cache", "bench"),
  stamp: stamps.all,
  inputs: [
    "src",
    "bench",
    "package.json",
    "scripts",
    "test/layers/tab/evenings/World.ts"
  ],
  steps: (next) => script("studies", "build-program.js", next, "studies")
}

/**
 * The latest modification time at or below a path, in milliseconds. Directories count, because a deletion changes them.
 * @param {string} path
 * @returns {number}
 */
const newest = (path) => {
  if (!existsSync(path)) return 0
  const stats = statSync(path)
  if (!stats.isDirectory()) return stats.mtimeMs
  return readdirSync(path)
    .filter((name) => name !== "node_modules")
    .reduce((most, name) => Math.max(most, newest(join(path, name))), stats.mtimeMs)
}

/**
 * Whether a target is up to date. An installed package has no src, so there is nothing to build.
 * @param {Target} target
 */
const isFresh = ({ directory, inputs, stamp }) => {
  if (!existsSync(join(root, "src"))) return existsSync(directory)
  // A full build includes everything that `--to-play` builds.
  const built = Math.max(...[stamp, stamps.all].map((name) => newest(join(directory, name))))
  return inputs.every((name) => newest(join(root, name)) < built)
}

/**
 * The script behind a package's command, so that it can be run with the current Node.
 * @param {string} name
 * @param {string} command
 */
const scriptOf = (name, command) => {
  try {
    const file = createRequire(import.meta.url).resolve(`${name}/package.json`)
    return join(dirname(file), JSON.parse(readFileSync(file, "utf8")).bin[command])
  } catch {
    throw new Error(`${name} is not installed. Run "npm ci" first.`)
  }
}

/** The running tools, which are stopped together with this script. @type {Set<import("node:child_process").ChildProcess>} */
const running = new Set()

/**
 * @param {string} what
 * @param {string} script
 * @param {ReadonlyArray<string>} args
 */
const step = async (what, script, args) => {
  const began = performance.now()
  // Bundling allocates faster than a young generation of the default size can absorb.
  const run = ["--max-semi-space-size=64", script, ...args]
  // Vitest sets NODE_ENV to "test", with which Vite would bundle React's development build.
  const env = { ...process.env, NODE_ENV: "production" }
  const tool = spawn(process.execPath, run, { cwd: root, env, stdio: "inherit" })
  running.add(tool)
  const code = await new Promise((done, failed) => {
    tool.once("error", failed)
    tool.once("exit", (exitCode) => done(exitCode ?? 1))
  })
  running.delete(tool)
  if (code !== 0) throw Object.assign(new Error(`${what} failed: see above.`), { exitCode: code })
  console.log(`hostless: ${what} built in ${((performance.now() - began) / 1000).toFixed(1)} s`)
}

/**
 * Waits for all steps even if one fails, so that the partial build is removed only after every tool has exited.
 * @param {ReadonlyArray<Promise<void>>} steps
 */
const together = async (steps) => {
  try {
    await Promise.all(steps)
  } catch (error) {
    for (const tool of running) tool.kill()
    await Promise.allSettled(steps)
    throw error
  }
}

/**
 * @param {string} what
 * @param {string} config
 * @param {string} outDir
 * @param {ReadonlyArray<string>} more
 */
const bundle = (what, config, outDir, ...more) =>
  step(what, scriptOf("vite", "vite"), ["build", "--config", config, "--outDir", outDir, "--logLevel", "warn", ...more])

/** Runs a build script in this directory. @param {string} what @param {string} name @param {ReadonlyArray<string>} args */
const script = (what, name, ...args) => step(what, join(root, "scripts", name), args)

/**
 * Moves a finished build into place. Retries, because a concurrent build may be doing the same.
 * @param {string} next
 * @param {string} place
 */
const replace = (next, place) => {
  const old = `${place}.old-${process.pid}`
  for (let attempts = 5; attempts > 0; attempts--) {
    try {
      if (existsSync(place)) renameSync(place, old)
      renameSync(next, place)
      return
    } catch (error) {
      if (attempts === 1) throw error
    } finally {
      rmSync(old, { recursive: true, force: true })
    }
  }
}

/** @param {Target} target */
const build = async ({ directory, stamp, steps, what }) => {
  // A fresh clone gets advice instead of an import error from each script.
  scriptOf("rolldown", "rolldown")
  const began = new Date()
  console.log(`hostless: building ${what}. This takes about half a minute, and happens only after changes.`)
  const next = `${directory}.next-${process.pid}`
  try {
    await steps(next)
    writeFileSync(join(next, stamp), "")
    utimesSync(join(next, stamp), began, began)
    replace(next, directory)
  } finally {
    rmSync(next, { recursive: true, force: true })
  }
}

const args = process.argv.slice(2)
if (args.includes("--help") || args.includes("-h")) {
  console.log(help)
} else if (args.some((arg) => !["--if-needed", "--to-play", "--studies"].includes(arg))) {
  console.error(`Invalid arguments: ${args.join(" ")}\n\n${help}`)
  process.exitCode = 2
} else {
  for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM"])) {
    process.on(signal, () => {
      for (const tool of running) tool.kill(signal)
      process.exitCode = signal === "SIGINT" ? 130 : 143
    })
  }
  const targets = args.includes("--to-play") ? [playable] : args.includes("--studies") ? [dist, studies] : [dist]
  try {
    for (const target of targets) {
      if (!args.includes("--if-needed") || !isFresh(target)) await build(target)
    }
  } catch (error) {
    console.error(`hostless: ${/** @type {Error} */ (error).message}`)
    process.exitCode ||= /** @type {{ exitCode?: number }} */ (error).exitCode ?? 1
  }
}
