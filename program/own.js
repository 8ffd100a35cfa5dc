/** Finds the user's own game on a command line, before the program is loaded, and checks its project. */
import { existsSync, readFileSync, statSync } from "node:fs"
// The default export, because on an old Node a missing named export fails before the version check can run.
import module from "node:module"
import { homedir } from "node:os"
import { dirname, join, resolve } from "node:path"
import { fileURLToPath } from "node:url"

const version = (/** @type {string} */ directory) =>
  JSON.parse(readFileSync(join(directory, "package.json"), "utf8")).version

/** src/programs/make/Build.ts has the same list. */
const usualFiles = ["./game.js", "./game.ts", "./src/game.js", "./src/game.ts"]

/** The program's parser expects the game as the first argument of these commands, and as `--game` for the others. */
const byArgument = new Set(["play", "build"])
const byOption = new Set(["bench failover", "gateway", "load", "rehearse", "replay", "runner", "serve", "simulate"])

/** @param {ReadonlyArray<string>} args */
const split = (args) => {
  const [first = "", second = ""] = args.map((arg) => arg.trim().toLowerCase())
  const length = first === "bench" || first === "replay" ? 2 : 1
  return {
    command: first === "bench" ? `bench ${second}` : first,
    head: args.slice(0, length),
    words: args.slice(length).flatMap((word) => /^\s*--game(?:=(.*)|\s*$)/i.exec(word)?.with(0, "--game") ?? word)
      .filter((word) => word !== undefined)
  }
}

/**
 * Every command takes its game both as an argument and as `--game`. Returns the form that the command's parser expects.
 * @param {ReadonlyArray<string>} args
 * @returns {ReadonlyArray<string>}
 */
export const withGameInPlace = (args) => {
  const { command, head, words } = split(args)
  const option = words.indexOf("--game")
  if (!byArgument.has(command) && (!byOption.has(command) || option !== -1)) return args
  // A word that follows an option may be its value.
  const at = option !== -1 ?
    option + 1 :
    words.findIndex((word, index) =>
      /^[^-].*\.[cm]?[jt]sx?["']?$/.test(word.trim())
        ? !/^\s*[-–—][^=]*$/.test(words[index - 1] ?? "")
        : index === 0 && command !== "replay" && /^[a-z]+$/i.test(word.trim())
    )
  if (words[at]?.startsWith("-") ?? true) return args
  const rest = words.filter((_, index) => index !== at && index !== option)
  return [...head, ...byOption.has(command) ? ["--game"] : [], words[at], ...rest]
}

/**
 * The game's file in the result of `withGameInPlace`, or null if the game is not a path. `build` has defaults.
 * @param {ReadonlyArray<string>} args
 */
export const gameFile = (args) => {
  const { command, words } = split(args.map((arg) => arg.trim()))
  const name = (command === "play"
    ? words[0]
    : command === "build"
    ? (words[0]?.startsWith("-") ?? true) ? usualFiles.find((file) => existsSync(file)) ?? words[0] : words[0]
    : byOption.has(command)
    ? words.find((_, at) => words[at - 1] === "--game")
    : "") ??
    ""
  // The same clean-up as in src/programs/cli/Arguments.ts, which is not loaded yet.
  const path = name.replace(/^(["'])(.*)\1$/, "$2").replace(/^~(?=[/\\])/, () => existsSync("~") ? "~" : homedir())
  // A misplaced link or invitation is left to the program, whose errors hide secrets.
  const isLink = /:\/\/|[#@=]|[hp]1-\w{24}/i.test(path) && !existsSync(path) && !/\.[cm]?[jt]sx?$/.test(path)
  return !path.startsWith("-") && /[./\\]/.test(path) && !isLink ? resolve(path) : null
}

/** Why the game in this file cannot be run, or null. @param {string} file */
export const problemWith = (file) => {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return `There is no file ${file}.`
  let entry = ""
  try {
    entry = module.createRequire(file).resolve("hostless/games")
  } catch {
    return `hostless is not installed in the project of ${file}. Run "npm install" there if it is a dependency already, `
      + `or create a project that has it with "hostless new".`
  }
  const library = dirname(dirname(dirname(entry)))
  const theirs = version(library)
  const ours = version(dirname(fileURLToPath(import.meta.url)))
  if (theirs !== ours) {
    return `This program is hostless ${ours}, but the game's project has ${theirs}. Run "npx hostless" in that project instead.`
  }
  return null
}
