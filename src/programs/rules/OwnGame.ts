/** Loads the user's own game from a file. */
import { Args, HelpDoc, Options, ValidationError } from "@effect/cli"
import { Config, Effect, Predicate } from "effect"
import { spawnSync } from "node:child_process"
import { statSync } from "node:fs"
import { basename, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { sourceOf, withSource } from "../../core/host/faults/Revision.ts"
import { playProblem } from "../../core/room/Playable.ts"
import type { AnyGame } from "../../games/Game.ts"
import { definedProblem, isDefined, isGame } from "../../games/Given.ts"
import { prepare } from "../../games/Prepare.ts"
import * as RuleWarnings from "../../games/RuleWarnings.ts"
import * as ProjectVite from "../../tools/vite/ProjectVite.ts"
import { readerOf } from "../../upgrade/FormerRules.ts"
import * as ChildNode from "../cli/ChildNode.ts"
import * as Compiled from "./Compiled.ts"
import { fingerprintOf } from "./Fingerprint.ts"
import * as Libraries from "./Libraries.ts"
import * as MutationWatch from "./MutationWatch.ts"
import * as Reloading from "./Reloading.ts"
import { addRuleFiles } from "./RuleFiles.ts"
import * as RulesModules from "./RulesModules.ts"
import * as ServerSources from "./ServerSources.ts"

/** With `read`, rules that must not be played are accepted too, because only they can apply what they have logged. */
export type Purpose = "play" | "read"

const isRules = (value: unknown): value is AnyGame => isGame(value) || isDefined(value)

/** The module's default export, or else the only game that it exports. */
const gameOf = (file: string, module: Readonly<Record<string, unknown>>, purpose: Purpose): AnyGame => {
  if (typeof module["onAuth"] === "function") {
    throw new Error(
      `${file} exports onAuth, which never runs there. Move it to defineServer in a server file, and pass that with --server.`
    )
  }
  const [game, ...others] = isRules(module["default"]) ? [module["default"]] : Object.values(module).filter(isRules)
  if (game !== undefined && others.length === 0) {
    if (purpose === "read") return isDefined(game) ? readerOf(game) : game
    const problem = isDefined(game) ? definedProblem(game) : playProblem(game)
    if (problem === null) return game
    throw new Error(problem)
  }
  throw new Error(
    game === undefined
      ? `${file} does not export a game. Add "export default game({ … })" to it.`
      : `${file} exports ${others.length + 1} games. Make the one to play the default export.`
  )
}

/** The line of the error, as a prefix for its message. Empty if it cannot be found. */
const lineOf = (path: string, error: Error): string => {
  // Node reveals the position of a syntax error only when the error ends a process.
  const report = error instanceof SyntaxError
    ? spawnSync(process.execPath, ChildNode.argsOf(path), { encoding: "utf8", timeout: 5_000 }).stderr
    : /^ +at .*/m.exec(error.stack ?? "")?.[0] ?? ""
  const line = report.split(basename(path)).slice(1).map((after) => /^(?:\?again=\d+)?:(\d+)/.exec(after)?.[1]).find(
    Boolean
  )
  return line === undefined ? "" : `line ${line}: `
}

/** Formats an error for the game's author. */
const describe = (path: string, error: unknown): string =>
  error instanceof Error ? `${lineOf(path, error)}${error.message}` : String(error)

const loadFailure = (file: string, error: unknown): string => {
  const code = Predicate.hasProperty(error, "code") ? error.code : null
  const needsBundler = `Node cannot run ${file} without a bundler. Run "npm install --save-dev vite" in its project.`
  if (
    typeof code === "string" && /^ERR_(?:UNKNOWN_FILE_EXTENSION|IMPORT_A\w+_MISSING|UNSUPPORTED_TYPESCRIPT)/.test(code)
  ) {
    return /\.[cm]?[jt]sx?$/.test(file)
      ? needsBundler
      : `${file} is not a JavaScript or TypeScript module.`
  }
  // Node runs simple TypeScript itself, but knows neither aliases nor imports without an extension.
  const isUnresolved = code === "ERR_MODULE_NOT_FOUND" || code === "ERR_UNSUPPORTED_DIR_IMPORT"
  if (isUnresolved && /\.[cm]?ts$/.test(file) && ProjectVite.find(resolve(file)).vite === null) {
    return `${(error as Error).message}. If that import is right, ${needsBundler}`
  }
  return error instanceof Error && error.constructor === Error
    ? error.message
    : `Cannot load ${file}. ${describe(resolve(file), error)}`
}

export interface Imported {
  readonly exported: Readonly<Record<string, unknown>>
  /** The real paths of its own code. See `ServerSources`. */
  readonly files: ReadonlyArray<string>
}

/** Imports another module of the user's, compiled like the rules. Rejects with a message for the user. */
export const importOwn = async (file: string): Promise<Imported> => {
  try {
    const { module, sources = [] } = await Compiled.of(resolve(file), "server")
    if (module !== resolve(file)) process.setSourceMapsEnabled(true)
    return { exported: await import(pathToFileURL(module).href), files: await ServerSources.filesOf(file, sources) }
  } catch (error) {
    const failure = loadFailure(file, error)
    throw new Error(failure.includes(basename(file)) ? failure : `Cannot load ${file}. ${failure}`, { cause: error })
  }
}

const megabytesMax = 64

export const read = async (
  file: string,
  again = 0,
  purpose: Purpose = "play"
): Promise<Compiled.Compiled & Reloading.Loaded> => {
  if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) > megabytesMax * 2 ** 20) {
    throw new Error(`${file} is larger than ${megabytesMax} MB, the limit for a game's module.`)
  }
  const path = resolve(file)
  const compiled = await Compiled.of(path)
  Libraries.provide(path)
  // Errors then name the lines of the source. A built file has no source map.
  if (compiled.sources !== undefined) process.setSourceMapsEnabled(true)
  const module = await import(pathToFileURL(compiled.module).href + (again === 0 ? "" : `?again=${again}`))
  const game = gameOf(file, module, purpose)
  await prepare(game)
  const { files, ...source } = await RulesModules.digestOf(compiled.module, ProjectVite.find(path).directory)
  addRuleFiles([path, ...files, ...compiled.sources ?? []])
  return { ...compiled, game: withSource(game, () => source) }
}

/** Loads the game once. Fails with a message for the user. */
export const load = (file: string, purpose: Purpose = "play"): Effect.Effect<AnyGame, string> =>
  Effect.tryPromise({
    try: async () => {
      const { game, module } = await read(file, 0, purpose)
      const source = { ...sourceOf(game)!, fingerprint: await fingerprintOf(module) }
      return RulesModules.attach(withSource(game, () => source), module, false)
    },
    catch: (error) => loadFailure(file, error)
  })

/** A game, and its file if it is the user's own. */
export interface Chosen {
  readonly game: AnyGame
  readonly file?: string
}

/** `--game FILE`, loaded once. */
export const option: Options.Options<Chosen> = Options.text("game").pipe(
  Options.withPseudoName("FILE"),
  Options.withDescription("the module that exports your game, in a project that has hostless installed"),
  Options.mapEffect((file) =>
    Effect.mapBoth(load(file), {
      onSuccess: (game) => ({ game, file }),
      onFailure: (detail) => ValidationError.invalidValue(HelpDoc.p(detail))
    })
  )
)

/** `NODE_ENV=production` turns off the checks of the rules, which cost time and can make them fail. */
const production = Effect.orDie(
  Config.map(Config.withDefault(Config.string("NODE_ENV"), ""), (name) => name === "production")
)

/** The first argument: the game's file, which is reloaded whenever it changes. */
export const argument = Args.text({ name: "file" }).pipe(
  Args.withDescription("the module that exports your game, in a project that has hostless installed"),
  Args.mapEffect((file) =>
    Effect.flatMap(production, (isProduction) =>
      Effect.tryPromise({
        try: async () => {
          const path = resolve(file)
          const report = (message: string) => console.error(`hostless: ${message}`)
          const watched = (again: number) =>
            read(file, again).then((one) =>
              isProduction ? one : { ...one, game: MutationWatch.watching(RuleWarnings.warning(one.game, report)) }
            )
          const first = await watched(0)
          const followed = Reloading.follow(path, first, watched, (error) => describe(path, error), report)
          return { file, game: await RulesModules.attach(followed, first.module, true) }
        },
        catch: (error) => HelpDoc.p(loadFailure(file, error))
      }))
  )
)
