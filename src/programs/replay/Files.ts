/** Replays' files, and the games that they are of. */
import { Args, Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { readFile, writeFile } from "node:fs/promises"
import type { Segment } from "../../core/journal/Segment.ts"
import * as Replay from "../../core/replay/Replay.ts"
import type { AnyGame } from "../../games/Game.ts"
import { games } from "../../games/index.ts"
import { timeOf } from "../../protocol/Showing.ts"
import { Told } from "../../services/Told.ts"
import * as ExitCode from "../ExitCode.ts"
import * as OptionChecks from "../OptionChecks.ts"
import * as OwnGame from "../OwnGame.ts"

export class ReplayError extends Told<ReplayError>()("ReplayError", {}) {}

export const file = Args.text({ name: "file" }).pipe(Args.withDescription(`a replay, such as final${Replay.extension}`))
export const game = OptionChecks.optional(
  Options.text("game"),
  "FILE",
  "the rules, if it is a game of your own: ./game.js"
)
export const out = OptionChecks.optional(
  Options.text("out"),
  "FILE",
  "where the replay is written; by default here, by its match's name"
)
export const json = Options.boolean("json").pipe(Options.withDescription("prints it as JSON"))

/** By its name, or from its file. */
export const gameOf = (name: string): Effect.Effect<AnyGame, ReplayError> =>
  /[./\\]/.test(name) ? Effect.mapError(OwnGame.load(name), (detail) => new ReplayError({ detail })) : builtIn(name)

const builtIn = (name: string): Effect.Effect<AnyGame, ReplayError> =>
  Object.hasOwn(games, name)
    ? Effect.succeed(games[name]!)
    : new ReplayError({ detail: `${name} does not come with hostless: name its file, as --game ./game.js.` })

/** What a person has named, or else a game that comes with the program: a name from a file never leads to code. */
export const gameFor = (given: Option.Option<string>, name: string) =>
  Option.isSome(given) ? gameOf(given.value) : builtIn(name)

export const read = Effect.fnUntraced(function*(path: string, given: Option.Option<string>) {
  const bytes = yield* Effect.tryPromise({
    try: () => readFile(path),
    catch: (error) => new ReplayError({ detail: `${path} cannot be read (${(error as Error).message}).` })
  })
  const game = yield* gameFor(given, Replay.gameIn(bytes) ?? "gather")
  const replay = Replay.decode(game, bytes)
  return replay instanceof Replay.NoReplay
    ? yield* new ReplayError({ detail: `${path} ${replay.detail}.` })
    : { game, replay }
})

/** The same for who does not look for flaws: says so where only a part of it is there. */
export const readAnyway = (path: string, given: Option.Option<string>) =>
  Effect.tap(
    read(path, given),
    ({ replay: { segments, trailer } }) =>
      trailer === null
        ? Console.error(`${path} is damaged or cut short after tick ${segments.at(-1)!.clock}.`)
        : Effect.void
  )

export const write = Effect.fnUntraced(
  function*(game: AnyGame, id: string, segments: ReadonlyArray<Segment>, to: Option.Option<string>) {
    if (segments.length === 0) return yield* new ReplayError({ detail: `Nothing of ${id} can be read.` })
    const path = Option.getOrElse(to, () => `${game.name}-${id}${Replay.extension}`)
    yield* Console.error(`Folding ${timeOf(segments.at(-1)!.clock - segments[0]!.from!.clock, game.tickRate)} of play…`)
    const bytes = Replay.encode(game, Replay.seal(game, segments))
    yield* Effect.tryPromise({
      try: () => writeFile(path, bytes),
      catch: (error) => new ReplayError({ detail: ExitCode.unwritable(path, error, "--out") })
    })
    yield* Console.log(path)
  }
)
