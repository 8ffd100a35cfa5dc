/** Finds the user's own game on a command line, before the program is loaded, and checks its project. */
import { existsSync, readFileSync, statSync } from "node:fs"
// The default export, because on an old Node a missing named export fails before the version check can run.
import module from "node:module"
import { homedir } from "node:os"
import { dirname, join, resolve } from "node:path"
import { fileURLToPath } from "node:url"

const version = (/** @type {string} */ directory) =>
  JSON.parse(readFileSync(join(directory, "package.json"), "utf8")).version

/** src/programs/Build.ts has the same list. */
const usualFiles = ["./game.js", "./game.ts", "./src/game.js", "./src/game.ts"]

/**
 * The game file on a command line, or null: the first argument of `play` or `build`, or the value of `--game`, if it is a
 * path. `build` has defaults.
 * @param {ReadonlyArray<string>} args
 */
export const gameFile = (args) => {
  const [first = "", ...rest] = args.map((arg) => arg.trim())
  const command = first.toLowerCase()
  const words = rest.flatMap((word) => word.startsWith("--game=") ? ["--game", word.slice("--game=".length)] : word)
  const name = (command === "play"
    ? words[0]
    : command === "build"
    ? (words[0]?.startsWith("-") ?? true) ? usualFiles.find((file) => existsSync(file)) ?? words[0] : words[0]
    : ["rehearse", "replay", "runner", "gateway", "serve", "simulate"].includes(command)
        || (command === "bench" && words[0]?.toLowerCase() === "failover")
    ? words.find((_, at) => words[at - 1] === "--game")
    : "") ??
    ""
  // The same clean-up as in src/programs/Arguments.ts, which is not loaded yet.
  const path = name.replace(/^(["'])(.*)\1$/, "$2").replace(/^~(?=[/\\])/, () => existsSync("~") ? "~" : homedir())
  // A misplaced link or invitation is left to the program, whose errors hide secrets.
  const isLink = /:\/\/|[#@=]|[hp]1-\w{24}/i.test(path) && !existsSync(path) && !/\.[cm]?[jt]sx?$/.test(path)
  return !path.startsWith("-") && /[./\\]/.test(path) && !isLink ? resolve(path) : null
}

/** Why the game in this file cannot be run, or null. @param {string} file */
export const problemWith = (file) => {
  const runtime = ["bun", "deno"].find((name) => name in process.versions)
  if (runtime !== undefined) {
    return `hostless needs Node to run your own game, but this is ${runtime}. Use "npx hostless".`
  }
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return `There is no file ${file}.`
  let index = ""
  try {
    index = module.createRequire(file).resolve("hostless")
  } catch {
    return `hostless is not installed in the project of ${file}. Run "npm install" there if it is a dependency already, `
      + `or create a project that has it with "hostless new".`
  }
  const library = dirname(dirname(index))
  const [theirs, ours] = [version(library), version(dirname(fileURLToPath(import.meta.url)))]
  if (theirs !== ours) {
    return `This program is hostless ${ours}, but the game's project has ${theirs}. Run "npx hostless" in that project instead.`
  }
  return null
}
