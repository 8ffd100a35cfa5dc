/**
 * Starts a worker of `hostless simulate --game FILE`, with Effect and the library of the game's project. Its arguments
 * are the worker's setup, the built worker and the game's file.
 */
import { pathToFileURL } from "node:url"
import { takeLibraryOf } from "./own.js"

const [worker = "", game = ""] = process.argv.slice(3)
const problem = takeLibraryOf(game, worker)
if (problem !== null) throw new Error(problem)
await import(pathToFileURL(worker).href)
