/** Reads and writes replay files, and finds the game that each belongs to. */
import { Args, Options } from "@effect/cli"
import { Config, Console, Effect, Option } from "effect"
import { readFile, rename, stat, writeFile } from "node:fs/promises"
import * as Parts from "../../../core/diagnosis/replay/Parts.ts"
import * as Replay from "../../../core/diagnosis/replay/Replay.ts"
import { isSame, rulesOf } from "../../../core/host/RulesId.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { History } from "../../../layers/peer/journal/History.ts"
import { timeOf } from "../../../protocol/Showing.ts"
import { DetailedError } from "../../../services/node/DetailedError.ts"
import { withFormerRules } from "../../../upgrade/FormerRules.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as InputFile from "../../cli/InputFile.ts"
import * as OptionChecks from "../../cli/OptionChecks.ts"
import * as OutputFile from "../../cli/OutputFile.ts"
import * as BuiltInGames from "../../node/BuiltInGames.ts"
import * as OwnGame from "../../rules/OwnGame.ts"

export class ReplayError extends DetailedError<ReplayError>()("ReplayError", {}) {}

export const file = Args.text({ name: "file" }).pipe(Args.withDescription(`a replay, such as final${Replay.extension}`))
export const game = OptionChecks.optional(
  Options.text("game"),
  "FILE",
  "the game's file, such as ./game.js, if it is your own game"
)
export const gameFiles = Options.repeated(Options.text("game")).pipe(
  Options.withPseudoName("FILE"),
  Options.withDescription("your own game's file, such as ./game.js; repeat it for each version of a migrated match")
)
export const out = OptionChecks.optional(
  Options.text("out"),
  "FILE",
  "the file to write (default: named after the match, in the current directory)"
)
export const force = Options.boolean("force").pipe(Options.withDescription("overwrites the file if it exists"))
export const json = Options.boolean("json").pipe(Options.withDescription("prints JSON"))

/** A built-in game by name, or the user's game by path. */
export const gameOf = (name: string): Effect.Effect<AnyGame, ReplayError> =>
  /[./\\]/.test(name)
    ? Effect.mapError(OwnGame.load(name, "read"), (detail) => new ReplayError({ detail }))
    : builtIn(name)

const builtIn = (name: string, needs = ""): Effect.Effect<AnyGame, ReplayError> => {
  const lowerCase = name.toLowerCase()
  return BuiltInGames.isName(lowerCase)
    ? BuiltInGames.load(lowerCase)
    : new ReplayError({ detail: `${name} is not a built-in game. Give its file, as in --game ./game.js.${needs}` })
}

/** The game that the user named, or else a built-in one. A name read from a replay never causes code to be loaded. */
export const gamesFor = Effect.fnUntraced(function*(given: ReadonlyArray<string>, name: string, needs = "") {
  const all = given.length === 0 ? [yield* builtIn(name, needs)] : yield* Effect.forEach(given, gameOf)
  const rules = all.map(rulesOf)
  for (const [at, { version }] of all.entries()) {
    const first = rules.findIndex((other) => isSame(other, rules[at]!))
    if (first === at) continue
    return yield* new ReplayError({
      detail: `${given[first]} and ${
        given[at]
      } both have version ${version}, and the same rules. Give one file for each version.`
    })
  }
  return withFormerRules(all)
})

/** The default holds everything that a journal keeps by default. */
const megabytesMax = Config.integer("GAME_REPLAY_MAX_MB").pipe(
  Config.withDefault(256),
  Effect.mapError(() => new ReplayError({ detail: "GAME_REPLAY_MAX_MB takes a whole number of megabytes." }))
)

/** The file's parts, and the given games. Fails unless one of the games can read its part. */
export const readParts = Effect.fnUntraced(function*(path: string, given: ReadonlyArray<string>) {
  const bytes = yield* InputFile.read(path, {
    kind: "a replay",
    megabytesMax: yield* megabytesMax,
    advice: " Set GAME_REPLAY_MAX_MB to raise it.",
    canStartWith: (start) => Replay.gameIn(start) !== null
  }).pipe(Effect.mapError((detail) => new ReplayError({ detail })))
  const parts = Parts.partsIn(bytes)
  const versions = parts.map(({ header }) => header.version)
  const needs = ` The replay needs ${Parts.versionsOf(versions)}.`
  const games = yield* gamesFor(given, parts[0]?.header.game ?? "gather", needs)
  const game = games.findLast(({ version }) => versions.includes(version)) ?? games.at(-1)!
  const replay = Replay.decode(game, bytes)
  return replay instanceof Replay.NoReplay
    ? yield* new ReplayError({ detail: `${path} ${replay.detail}.` })
    : { game, games, parts, replay }
})

/** Reads the part of one version, and warns about an incomplete file. For commands that do not verify the replay. */
export const readAnyway = Effect.fnUntraced(function*(path: string, given: Option.Option<string>) {
  const { game, parts, replay } = yield* readParts(path, Option.toArray(given))
  if (parts.length > 1) {
    const versions = Parts.versionsOf(parts.map(({ header }) => header.version))
    yield* Console.error(`${path} has parts for ${versions}. This is the part of version ${game.version}.`)
  }
  if (replay.trailer === null) {
    yield* Console.error(`${path} is damaged or cut short after tick ${replay.segments.at(-1)!.clock}.`)
  }
  return { game, rules: Replay.rulesFor(game, replay) as AnyGame, replay }
})

/** Where to write a replay. */
export interface Target {
  readonly out: Option.Option<string>
  readonly force: boolean
}

/** Fails if `--out` names an existing file. With `exceptReplays`, an earlier replay is accepted (see `write`). */
export const checkTarget = (
  { force, out }: Target,
  { exceptReplays = false }: { readonly exceptReplays?: boolean } = {}
): Effect.Effect<void, ReplayError> =>
  force || Option.isNone(out) ? Effect.void : OutputFile.check(out.value, {
    kind: "a replay",
    option: "--out",
    startsLike: (start) => exceptReplays && Replay.gameIn(start) !== null
  }).pipe(Effect.mapError(() =>
    new ReplayError({
      detail: `${out.value} already exists. Add --force to overwrite it, or choose another file with --out.`
    })
  ))

/** Renames a file that the bytes would destroy, and returns its new name. */
const backUp = async (path: string, bytes: Uint8Array): Promise<string | null> => {
  if (!OutputFile.holdsData(path)) return null
  if ((await stat(path)).size === bytes.length && (await readFile(path)).equals(bytes)) return null
  const backup = OutputFile.backupOf(path)
  await rename(path, backup)
  return backup
}

/** Without `force`, a different file at the path is renamed first, so that neither it nor the new replay is lost. */
export const write = Effect.fnUntraced(
  function*(id: string, all: History["parts"], { force, out }: Target) {
    const parts = all.filter(({ segments }) => segments.length > 0)
    if (parts.length === 0) return yield* new ReplayError({ detail: `No part of match ${id} can be read.` })
    const { game, segments } = parts.at(-1)!
    const path = Option.getOrElse(out, () => `${game.name}-${id}${Replay.extension}`)
    yield* Console.error(
      `Processing ${timeOf(segments.at(-1)!.clock - parts[0]!.segments[0]!.from!.clock, game.tickRate)} of play…`
    )
    const bytes = Parts.joined(parts.map(({ game, segments }) => Replay.encode(game, Replay.seal(game, segments))))
    const unwritable = (error: unknown) => new ReplayError({ detail: ExitCode.unwritable(path, error, "--out") })
    const backup = force ? null : yield* Effect.tryPromise({ try: () => backUp(path, bytes), catch: unwritable })
    if (backup !== null) yield* Console.error(`${path} already existed and was renamed to ${backup}.`)
    yield* Effect.tryPromise({ try: () => writeFile(path, bytes, { mode: 0o600 }), catch: unwritable })
    yield* Console.log(path)
  }
)
