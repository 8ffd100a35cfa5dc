/**
 * Gives a game the program's own copies of `hostless/games` and of the parts of Effect that rules use. Loading the
 * project's copies would take most of a node's start. `program/resolve.js` redirects the imports.
 */
import { ModuleVersion, Schema } from "effect"
import module from "node:module"
import { gamesApi } from "../../entries/GamesApi.ts"
import * as effect from "../../games/RulesEffect.ts"
import { ownFile } from "../cli/ChildNode.ts"
import * as Embedded from "./Embedded.ts"

const minorOf = (version: string): string => version.replace(/^(\d+\.\d+).*/, "$1")

/** A newer Effect may have members that the program's lacks. */
const hasOtherEffect = (file: string): boolean => {
  try {
    return minorOf(module.createRequire(file)("effect/package.json").version) !==
      minorOf(ModuleVersion.getCurrentVersion())
  } catch {
    return false
  }
}

let isProvided = false

/** Call it once the game's file has been compiled or opened. */
export const provide = (file: string): void => {
  if (isProvided) return
  isProvided = true
  const libraries = {
    "hostless/games": { part: gamesApi, whole: () => module.createRequire(import.meta.url)("./games.js") },
    ...!hasOtherEffect(file) &&
      { effect: { part: effect, whole: null }, "effect/Schema": { part: null, whole: () => Schema } }
  }
  const hooks = ownFile("resolve.js")
  const { initialize, load, resolve } = module.createRequire(hooks)(hooks)
  initialize(libraries, Embedded.modules)
  module.registerHooks({ resolve, ...Embedded.modules.size > 0 && { load } })
}
