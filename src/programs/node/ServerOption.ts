/** `--server FILE`: loads the developer's hooks, and checks that they fit the game. */
import { Options } from "@effect/cli"
import { Effect, Layer, Option } from "effect"
import { distance } from "fastest-levenshtein"
import { existsSync } from "node:fs"
import type { AnyGame } from "../../games/Game.ts"
import * as ServerFile from "../../layers/hosting/backend/ServerFile.ts"
import { markSecret } from "../../layers/http/assets/PrivateFiles.ts"
import { hooksProblem, StartError } from "../../layers/node/StartChecks.ts"
import { defineServer, type ServerHooks } from "../../services/backend/ServerHooks.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as Embedded from "../rules/Embedded.ts"
import * as HookOrigins from "./HookOrigins.ts"
import * as Uncaught from "./Uncaught.ts"

const hookNames = ["onAuth", "onEffect", "onMatchEnd", "onUndo", "onError"] as const

const letters = (name: string): string => Array.from(name).sort().join("")

/** One wrong letter, or swapped ones. */
const isClose = (a: string, b: string): boolean => distance(a, b) <= 1 || letters(a) === letters(b)

const hookMeantBy = (name: string): keyof ServerHooks | undefined => {
  const plain = name.toLowerCase().replaceAll("_", "")
  if (/^on(?:auth(?:enticat|ori[sz])|login$|signin$)/.test(plain)) return "onAuth"
  return plain.startsWith("on") ? hookNames.find((hook) => isClose(plain, hook.toLowerCase())) : undefined
}

/** Reads descriptors, because a getter of the user's may throw. */
const functionsOf = (object: unknown): ReadonlyArray<string> =>
  Object.entries(Object.getOwnPropertyDescriptors(Object(object)))
    .flatMap(([name, { value }]) => typeof value === "function" ? name : [])

/**
 * Finds hooks that a server file defines where they would never run. A lost `onAuth` would admit everybody. What is
 * wrong with the module, or null. `hooks` is its default export.
 */
export const misplacedHook = (module: Readonly<Record<string, unknown>>, hooks: ServerHooks): string | null => {
  const places: ReadonlyArray<readonly [place: string, name: string]> = [
    ...functionsOf({ ...module }).map((name) => [`the export ${name}`, name] as const),
    ...functionsOf(Object.getPrototypeOf(hooks)).map((name) => [`the method ${name}`, name] as const),
    ...Object.keys(module).filter((name) => functionsOf(module[name]).includes("onAuth"))
      .map((name) => [`${name}.onAuth`, "onAuth"] as const)
  ]
  for (const [place, name] of places) {
    const hook = hookMeantBy(name)
    if (hook === undefined || hooks[hook] !== undefined) continue
    return `${place} would never run. Pass it as ${hook} in "export default defineServer({ … })", or rename it.`
  }
  return null
}

/** For a game that runs without `onAuth`: the problem if its rules have one, or null. */
export const misplacedHookInGame = (game: { readonly name: string }): string | null => {
  const name = functionsOf(game).find((one) => one !== "onSignIn" && hookMeantBy(one) === "onAuth")
  return name === undefined
    ? null
    : `${name} would never run in the rules of ${game.name}. Move it to onAuth in a server file, and add --server.`
}

export const server = OptionChecks.optional(
  Options.text("server"),
  "FILE",
  "your own server code, with the hooks onAuth, onEffect, onMatchEnd, onUndo and onError; must be the same on all nodes"
)

const read = async (file: string): Promise<ServerHooks> => {
  if (file !== Embedded.serverFile() && !existsSync(file)) {
    throw new Error(`There is no file ${file}. Check the path given with --server.`)
  }
  // `play` runs from cached code, which cannot import a user's module itself.
  const { importOwn } = await import("../rules/OwnGame.ts")
  return HookOrigins.track(async () => {
    const { exported, files } = await importOwn(file)
    for (const path of files) markSecret(path)
    if (exported["default"] === undefined) {
      throw new Error(`${file} has no default export. Add "export default defineServer({ … })" to it.`)
    }
    const hooks = defineServer(exported["default"] as ServerHooks)
    const problem = misplacedHook(exported, hooks)
    if (problem !== null) throw new Error(`In ${file}, ${problem}`)
    return hooks
  })
}

/**
 * The services of the server file that is `given`, or else of the one in the game's built file. A `gateway` handles no effects, so it needs no file for them. `tabs` is a node that
 * links to browser tabs.
 */
export const layerOf = Effect.fnUntraced(
  function*(given: Option.Option<string>, game: AnyGame, role: "host" | "gateway" | "tabs" = "host") {
    const file = Option.orElse(given, () => Option.fromNullable(Embedded.serverFile()))
    if (role === "tabs" && (Option.isSome(file) || game.Effect !== undefined)) {
      const detail =
        "A game with a server file or with effects cannot link to browser tabs, because any tab can host it."
      return yield* new StartError({ detail })
    }
    if (Option.isSome(file)) yield* Uncaught.handle(Uncaught.crash)
    const hooks = Option.isNone(file) ? null : yield* Effect.tryPromise({
      try: () => read(file.value),
      catch: (error) => new StartError({ detail: (error as Error).message })
    })
    const misplaced = hooks?.onAuth === undefined ? misplacedHookInGame(game) : null
    if (misplaced !== null) return yield* new StartError({ detail: misplaced })
    const detail = hooks === null && role === "gateway" ? null : hooksProblem(game, hooks ?? {})
    if (detail !== null) return yield* new StartError({ detail })
    return hooks === null ? Layer.empty : ServerFile.layer(hooks) as Layer.Layer<never>
  }
)
