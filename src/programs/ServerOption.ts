/** `--server FILE`: loads the developer's hooks, and checks that they fit the game. */
import { Options } from "@effect/cli"
import { Effect, Layer, Option } from "effect"
import { existsSync } from "node:fs"
import type { AnyGame } from "../games/Game.ts"
import * as ServerFile from "../layers/backend/ServerFile.ts"
import { hooksProblem, StartError } from "../layers/node/StartChecks.ts"
import { defineServer, type ServerHooks } from "../server/ServerHooks.ts"
import * as HookOrigins from "./HookOrigins.ts"
import * as MisplacedHooks from "./MisplacedHooks.ts"
import * as OptionChecks from "./OptionChecks.ts"
import * as Uncaught from "./Uncaught.ts"

export const server = OptionChecks.optional(
  Options.text("server"),
  "FILE",
  "your own server code, with the hooks onAuth, onEffect, onMatchEnd, onUndo and onError; must be the same on all nodes"
)

const read = async (file: string): Promise<ServerHooks> => {
  if (!existsSync(file)) throw new Error(`There is no file ${file}. Check the path given with --server.`)
  // `play` runs from cached code, which cannot import a user's module itself.
  const { importOwn } = await import("./OwnGame.ts")
  return HookOrigins.track(async () => {
    const exported = await importOwn(file)
    if (exported["default"] === undefined) {
      throw new Error(`${file} has no default export. Add "export default defineServer({ … })" to it.`)
    }
    const hooks = defineServer(exported["default"] as ServerHooks)
    const problem = MisplacedHooks.problemOf(exported, hooks)
    if (problem !== null) throw new Error(`In ${file}, ${problem}`)
    // Released files switch sign-in off in this way, so it cannot be refused.
    if ("onAuth" in hooks && hooks.onAuth === undefined) {
      console.error(`hostless: onAuth is undefined in ${file}, so nobody has to sign in.`)
    }
    return hooks
  })
}

/**
 * The services of the server file. A `gateway` handles no effects, so it needs no file for them. `tabs` is a node that
 * links to browser tabs.
 */
export const layerOf = Effect.fnUntraced(
  function*(file: Option.Option<string>, game: AnyGame, role: "host" | "gateway" | "tabs" = "host") {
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
    const misplaced = hooks?.onAuth === undefined ? MisplacedHooks.problemOfGame(game) : null
    if (misplaced !== null) return yield* new StartError({ detail: misplaced })
    const detail = hooks === null && role === "gateway" ? null : hooksProblem(game, hooks ?? {})
    if (detail !== null) return yield* new StartError({ detail })
    return hooks === null ? Layer.empty : ServerFile.layer(hooks) as Layer.Layer<never>
  }
)
