/**
 * A game of the user's own brings its own Effect and its own hostless. The program for it (`dist/program/own.js`) is built without
 * them, and this has Node find them where the game's project has them: one of each in the process.
 */
import { readFileSync, statSync } from "node:fs"
// By its default export: older Nodes lack the other name, and would say no more than that.
import module from "node:module"
import { dirname, join, resolve } from "node:path"
import { fileURLToPath, pathToFileURL } from "node:url"
import * as hooks from "./resolve.js"

const version = (/** @type {string} */ directory) =>
  JSON.parse(readFileSync(join(directory, "package.json"), "utf8")).version

/**
 * The file that is to be played: the first argument of `play`, or the `--game` of a command that takes one, if that is a path.
 * @param {ReadonlyArray<string>} args
 */
export const gameFile = ([command, ...rest]) => {
  const words = rest.flatMap((word) => word.startsWith("--game=") ? ["--game", word.slice("--game=".length)] : word)
  const name = (command === "play"
    ? words[0]
    : ["replay", "runner", "gateway"].includes(command)
    ? words.find((_, at) => words[at - 1] === "--game")
    : "") ??
    ""
  return !name.startsWith("-") && /[./\\]/.test(name) ? resolve(name) : null
}

/**
 * From here on what the program asks of Effect and of the library is answered by the game's project.
 * @param {string} file the game's
 * @param {string} program where the program is
 * @returns {string | null} why it cannot be
 */
export const takeLibraryOf = (file, program) => {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return `There is no file ${file}.`
  let index = ""
  try {
    index = module.createRequire(file).resolve("hostless")
  } catch {
    return `The project of ${file} has no hostless. In its directory, "npm install hostless effect@3 @effect/platform-node@0.108" `
      + "brings it."
  }
  const library = dirname(dirname(index))
  const [theirs, ours] = [version(library), version(dirname(fileURLToPath(import.meta.url)))]
  if (theirs !== ours) {
    return `This program is hostless ${ours}, and the game's project has ${theirs}: say "npx hostless-cli@${theirs}" instead.`
  }
  const data = { program: pathToFileURL(dirname(program)).href, library: pathToFileURL(library).href }
  hooks.initialize(data)
  // Node 26 warns of the older way.
  if (parseInt(process.versions.node) >= 26) Reflect.get(module, "registerHooks")({ resolve: hooks.resolve })
  else module.register("./resolve.js", { parentURL: import.meta.url, data })
  return null
}
