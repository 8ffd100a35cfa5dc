/**
 * A user's game brings its own copies of Effect and hostless. The program that runs it (`dist/program/own.js`) is built
 * without them, and this module makes Node resolve them from the game's project, so the process has one copy of each.
 */
import { existsSync, readFileSync, statSync } from "node:fs"
// The default export, because on an old Node a missing named export fails before the version check can run.
import module from "node:module"
import { homedir } from "node:os"
import { dirname, join, resolve } from "node:path"
import { fileURLToPath, pathToFileURL } from "node:url"
import * as hooks from "./resolve.js"

const version = (/** @type {string} */ directory) =>
  JSON.parse(readFileSync(join(directory, "package.json"), "utf8")).version

/**
 * The game file on a command line, or null: the first argument of `play` or `build`, or the value of `--game`, if it is a
 * path. `build` defaults to ./game.js.
 * @param {ReadonlyArray<string>} args
 */
export const gameFile = (args) => {
  const [first = "", ...rest] = args.map((arg) => arg.trim())
  const command = first.toLowerCase()
  const words = rest.flatMap((word) => word.startsWith("--game=") ? ["--game", word.slice("--game=".length)] : word)
  const name = (command === "play"
    ? words[0]
    : command === "build"
    ? (words[0]?.startsWith("-") ?? true) && existsSync("game.js") ? "./game.js" : words[0]
    : ["replay", "runner", "gateway", "serve", "simulate"].includes(command)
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

/**
 * Makes the program's later imports of Effect and the library resolve in the game's project.
 * @param {string} file the game's file
 * @param {string} program the program's entry point
 * @returns {string | null} an error message, or null on success
 */
export const takeLibraryOf = (file, program) => {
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
  const data = { program: pathToFileURL(dirname(program)).href, library: pathToFileURL(library).href }
  hooks.initialize(data)
  // `module.register` prints a warning from Node 26 on.
  if (parseInt(process.versions.node) >= 26) Reflect.get(module, "registerHooks")({ resolve: hooks.resolve })
  else module.register("./resolve.js", { parentURL: import.meta.url, data })
  return null
}
