/** `hostless load`: plays a game against a running server, and reports latency and bytes. */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Predicate } from "effect"
import { WebSocket } from "ws"
import { parseUrl, webSocketEndpoint } from "../../browser/client/WebSocketEndpoint.ts"
import { systemClock } from "../../browser/webrtc/Clock.ts"
import { optionRulesOf } from "../../core/room/Rules.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { schemaProblem } from "../../protocol/SchemaProblem.ts"
import { games } from "../../showcase/games/BuiltIn.ts"
import { withBot } from "../../tools/simulation/moves/GeneratedBot.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import { counted, printReport } from "../cli/Figures.ts"
import * as InputFile from "../cli/InputFile.ts"
import { count, integer } from "../cli/OptionChecks.ts"
import { flag, jsonOption, optional } from "../host/backend/Calling.ts"
import * as LoadTest from "./load/LoadTest.ts"
import { describe, isSound, type Report } from "./load/Report.ts"

/** The default quota of seats for one address. */
const usualPlayers = 8
const generatedPerSecond = 2

const options = {
  url: Options.text("url").pipe(
    Options.withPseudoName("URL"),
    Options.withDescription("the players' link to a server or gateway of your own, with its #key=… if it has one")
  ),
  players: optional(integer("players", 1, 10_000), "N", `the number of players (default: about ${usualPlayers})`),
  roomSize: optional(integer("room-size", 1, 10_000), "N", "the most players in one room (default: all its seats)"),
  seconds: count("seconds", 1, 86_400, 30, "how long to play once everybody has joined"),
  rate: optional(
    integer("rate", 1, 240),
    "N",
    `the most moves per second for each player (default: the tick rate, or ${generatedPerSecond} without a bot)`
  ),
  options: jsonOption("options", "the match options of the rooms"),
  tokens: optional(
    Options.text("tokens"),
    "FILE",
    "for a server with onAuth: a file with one player's token on each line"
  ),
  json: flag("json", "prints the report as JSON")
}

type Given = Command.Command.ParseConfig<typeof options>

const seatsOf = (game: AnyGame, chosen: unknown): Effect.Effect<AnyGame["seats"], string> => {
  const rules = optionRulesOf(game)
  const seatsWith = (all: unknown): AnyGame["seats"] => game.match?.players(all) ?? { ...game.seats, min: 1 }
  if (chosen === undefined) return Effect.succeed(seatsWith(rules?.defaults))
  if (rules === undefined) return Effect.fail(`${game.name} has no match options. Remove --options.`)
  const all = Predicate.isRecord(chosen) ? { ...rules.defaults, ...chosen } : chosen
  const problem = schemaProblem(rules.Options, all, true)
  return problem ? Effect.fail(`--options does not match match.Options: ${problem}`) : Effect.succeed(seatsWith(all))
}

const tokensIn = (file: string, players: number): Effect.Effect<ReadonlyArray<string>, string> =>
  InputFile.readText(file, { kind: "a list of tokens", megabytesMax: 64 }).pipe(
    Effect.map((text) => [...new Set(text.split(/[\r\n]/).map((line) => line.trim()).filter(Boolean))]),
    Effect.filterOrFail(
      ({ length }) => length >= players,
      ({ length }) =>
        `${file} has ${counted(length, "different token")} for ${counted(players, "player")}. Give each their own.`
    )
  )

const planOf = Effect.fnUntraced(function*(game: AnyGame, given: Given) {
  const attempt = <A>(make: () => A) => Effect.try({ try: make, catch: (error) => (error as Error).message })
  const { base, key } = yield* attempt(() => parseUrl(given.url, ""))
  const { max, min } = yield* seatsOf(game, given.options)
  const { roomSize = max } = given
  const { players = usualPlayers - usualPlayers % roomSize || Math.max(usualPlayers, min) } = given
  const smallest = Math.floor(players / Math.ceil(players / roomSize))
  if (roomSize > max) yield* Effect.fail(`A room of ${game.name} has ${counted(max, "seat")}. Lower --room-size.`)
  if (smallest < min) {
    yield* Effect.fail(
      `A match needs ${min} players, but a room would have ${smallest}. Change --players or --room-size.`
    )
  }
  return {
    game,
    // At this tick rate, a generated bot moves whenever it is asked.
    bot: (yield* attempt(() => withBot({ ...game, tickRate: 1 }))).bot!,
    endpoint: webSocketEndpoint(base, key, WebSocket),
    players,
    roomSize,
    seconds: given.seconds,
    rate: given.rate ?? (game.bot === undefined ? generatedPerSecond : game.tickRate),
    options: given.options as RoomOptions | undefined,
    tokens: given.tokens === undefined ? [] : yield* tokensIn(given.tokens, players)
  } satisfies LoadTest.Plan
})

const load = Effect.fnUntraced(function*(game: AnyGame, given: Given) {
  const plan = yield* planOf(game, given)
  const print = printReport(given, describe, isSound)
  yield* Console.error(
    `Playing at ${plan.endpoint.address} with ${counted(plan.players, "player")} for ${plan.seconds} s.`
  )
  // After Ctrl-C the players still leave, and the report covers the time so far.
  yield* print(
    yield* Effect.async<Report>((resume, signal) => {
      const running = LoadTest.run(plan, systemClock, () => signal.aborted)
      running.then((report) => resume(Effect.succeed(report)), (error: unknown) => resume(Effect.die(error)))
      return Effect.flatMap(Effect.promise(() => running), print)
    })
  )
}, Effect.catchAll((detail) => ExitCode.complain({ _tag: "LoadError", detail })))

export const commandOf = (game: Options.Options<{ readonly game: AnyGame }>) =>
  Command.make("load", { game, ...options }, (given) => load(given.game.game, given)).pipe(
    Command.withDescription("Plays a game against a server of your own, and reports latency and bytes.")
  )

export const command = commandOf(
  Options.choice("game", Object.keys(games)).pipe(
    Options.withDescription("your own game's file, such as ./game.js, or a built-in game"),
    Options.map((name) => ({ game: games[name]! }))
  )
)
