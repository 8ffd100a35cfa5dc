/** A game of the user's own, from its file. */
import { Args, HelpDoc } from "@effect/cli"
import { Effect, Predicate } from "effect"
import { spawnSync } from "node:child_process"
import { basename, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { type AnyGame, define } from "../games/Game.ts"
import * as ChildNode from "./ChildNode.ts"
import * as Reloading from "./Reloading.ts"

const isGame = (value: unknown): value is AnyGame =>
  Predicate.isRecord(value) &&
  ["initial", "join", "leave", "step", "view", "outcome"].every((name) => typeof value[name] === "function")

/** What its module exports: by default, or as the only game. */
const gameOf = (file: string, module: Readonly<Record<string, unknown>>): AnyGame => {
  if (isGame(module["default"])) return define(module["default"])
  const [game, ...others] = Object.values(module).filter(isGame)
  if (game !== undefined && others.length === 0) return define(game)
  throw new Error(
    game === undefined
      ? `${file} exports no game: say "export default define({ … })" there.`
      : `${file} exports ${others.length + 1} games: export the one to play by default.`
  )
}

/** Where in the file something is wrong, if that can be found. */
const placeOf = (path: string, error: Error): string => {
  // Node keeps the place of what it cannot read to itself, unless a process dies of it.
  const told = error instanceof SyntaxError
    ? spawnSync(process.execPath, ChildNode.argsOf(path), { encoding: "utf8", timeout: 5_000 }).stderr
    : /^ +at .*/m.exec(error.stack ?? "")?.[0] ?? ""
  const line = told.split(basename(path)).slice(1).map((after) => /^(?:\?again=\d+)?:(\d+)/.exec(after)?.[1]).find(
    Boolean
  )
  return line === undefined ? "" : `line ${line}: `
}

/** What an error says to whoever writes the file. */
const said = (path: string, error: unknown): string =>
  error instanceof Error ? `${placeOf(path, error)}${error.message}` : String(error)

const whyNot = (file: string, error: unknown): string => {
  const code = Predicate.hasProperty(error, "code") ? error.code : null
  if (code === "ERR_UNKNOWN_FILE_EXTENSION") {
    return `This Node does not run ${file} as it is: compile it to JavaScript first, and name that file.`
  }
  return error instanceof Error && error.constructor === Error
    ? error.message
    : `${file} cannot be played. ${said(resolve(file), error)}`
}

const read = (file: string) => async (address: string): Promise<AnyGame> => gameOf(file, await import(address))

/** The game as its file is now; fails with a sentence. */
export const load = (file: string): Effect.Effect<AnyGame, string> =>
  Effect.tryPromise({ try: () => read(file)(pathToFileURL(resolve(file)).href), catch: (error) => whyNot(file, error) })

/** The game's file, as the first argument. Play goes on by what it becomes. */
export const argument = Args.text({ name: "file" }).pipe(
  Args.withDescription("the module that exports your game, in a project that has hostless installed"),
  Args.mapEffect((file) =>
    Effect.tryPromise({
      try: async () => {
        const path = resolve(file)
        const game = await read(file)(pathToFileURL(path).href)
        return Reloading.follow(path, game, read(file), (error) =>
          said(path, error), (what) =>
          console.error(`hostless: ${what}`))
      },
      catch: (error) =>
        HelpDoc.p(whyNot(file, error))
    })
  )
)
