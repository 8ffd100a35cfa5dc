/** `hostless join`: a thin client of a cluster of servers, played in a terminal, by a bot or with no UI. */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Layer, Option, Runtime, Stream } from "effect"
import { hostname } from "node:os"
import type { Player } from "../../core/client/session/State.ts"
import { isEqual } from "../../core/data/StateHash.ts"
import * as BotProfiles from "../../core/host/BotProfiles.ts"
import * as Match from "../../core/room/Match.ts"
import * as BotsPlaying from "../../layers/clients/BotsPlaying.ts"
import * as LateJoin from "../../layers/clients/LateJoin.ts"
import * as SeatFile from "../../layers/clients/SeatFile.ts"
import { stateDirectory } from "../../layers/node/directory/StateDirectory.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { GameClient } from "../../services/clients/GameClient.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as LogFile from "../cli/LogFile.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import * as RoomSet from "../rules/RoomSet.ts"
import * as Terminal from "./terminal/Terminal.ts"
import * as TerminalPlay from "./terminal/TerminalPlay.ts"
import { sceneOf } from "./terminal/TerminalScene.ts"
import * as ThinClientOptions from "./ThinClientOptions.ts"

/** How long to look for a server before printing advice. */
const adviseAfterMs = 5_000

const options = {
  name: OptionChecks.optional(
    OptionChecks.playerName("name"),
    "NAME",
    "your player name (default: this machine's name)"
  ),
  color: OptionChecks.optional(
    OptionChecks.parsed("color", "a colour like #4a63d8", (text) => /^#[0-9a-f]{6}$/.test(text) ? text : null),
    "#RRGGBB",
    "your colour (default: one that is not taken)"
  ),
  cluster: ThinClientOptions.options.cluster,
  playerKey: ThinClientOptions.options.playerKey,
  room: OptionChecks.room.pipe(
    Options.withPseudoName("ROOM"),
    Options.withDescription("the room to play in, created if it does not exist (default: main)"),
    Options.withDefault(mainRoom)
  ),
  set: RoomSet.set,
  ui: Options.choice("ui", ["terminal", "bot", "none"]).pipe(
    Options.withDescription(
      "terminal: you play; bot: a bot plays; none: an idle player that is always ready and prints JSON lines (default: terminal)"
    ),
    Options.withDefault("terminal" as const)
  ),
  ip: ThinClientOptions.options.ip,
  discoveryPort: ThinClientOptions.options.discoveryPort,
  peer: ThinClientOptions.options.peer,
  dataDir: Options.text("data-dir").pipe(
    Options.withPseudoName("DIR"),
    Options.withDescription(
      "where your seat is saved, so that you get it back if this program is killed (default: "
        + "hostless in $XDG_STATE_HOME or ~/.local/state)"
    ),
    Options.optional
  ),
  logFile: NodeOptions.all.logFile
}

type Given = Command.Command.ParseConfig<typeof options>

export const command = Command.make("join", options, (given) =>
  Effect.gen(function*() {
    if (given.ui === "terminal" && !Terminal.isThere()) {
      const detail = "Playing needs a terminal. Run this command in one, or add --ui bot or --ui none."
      return yield* new NodeProgram.StartError({ detail })
    }
    yield* play(given).pipe(
      Effect.scoped,
      Effect.provide(whileLooking(given)),
      Effect.provide(yield* LogFile.layerOf(given.logFile))
    )
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Joins a room on a cluster of servers as a player, without running a node.")
  )

/** Builds the client, reporting that it is looking for servers and giving advice if that takes long. */
const whileLooking = (given: Given) =>
  Layer.unwrapScoped(Effect.gen(function*() {
    yield* Console.error(`Looking for servers of ${given.cluster}…`)
    const advice = Effect.zipRight(
      Effect.sleep(adviseAfterMs),
      Console.error(`No server has answered yet. ${ThinClientOptions.advice(given)}`)
    )
    const client = Layer.build(ThinClientOptions.client(given))
    const context = yield* Effect.raceFirst(client, Effect.zipRight(advice, Effect.never))
    return Layer.succeedContext(context)
  }))

const play = Effect.fnUntraced(function*(given: Given) {
  const game = yield* CurrentGame
  const { room, set } = given
  const opened = yield* RoomSet.check(game, set)
  if (opened !== null) yield* open(room, opened)
  const player = yield* keptPlayer(given)
  const afterMatch = <A, E, R>(playing: Effect.Effect<A, E, R>) =>
    LateJoin.afterMatch(
      room,
      playing,
      Console.error("A match is in progress in this room. You will play in the next one.")
    )
  if (given.ui !== "terminal") yield* reportFaults(room)
  switch (given.ui) {
    case "terminal": {
      const scene = sceneOf(game)
      if (scene === null) {
        const detail = `${game.name} cannot be played in a terminal. Open a server's page instead, or add --ui bot.`
        return yield* new NodeProgram.StartError({ detail })
      }
      return yield* TerminalPlay.play({ room, player, scene })
    }
    case "bot":
      return yield* afterMatch(BotsPlaying.play({ room, ...player })).pipe(Effect.mapError(startError))
    case "none":
      return yield* afterMatch(Effect.raceFirst(Effect.scoped(sit(room, player)), Effect.flip(barred(room)))).pipe(
        Effect.mapError(startError)
      )
  }
})

/** Prints when an error in the rules pauses the room, and when it continues. */
const reportFaults = Effect.fnUntraced(function*(room: RoomId) {
  const client = yield* GameClient
  const run = Runtime.runSync(yield* Effect.runtime<never>())
  let isPaused = false
  yield* client.follow(room, () => {}, (fault) => {
    if (isPaused === (fault !== null)) return
    isPaused = fault !== null
    const paused = `Room ${room} is paused because of an error in the game. It continues once the servers have a fix.`
    run(Console.error(isPaused ? paused : `Room ${room} continues.`))
  })
})

/** Opens the room. Fails if it is already open with different options. */
const open = Effect.fnUntraced(function*(room: RoomId, wanted: RoomOptions) {
  const client = yield* GameClient
  yield* client.open(room, wanted)
  const found = yield* Stream.runHead(Stream.filterMap(
    client.cluster,
    ({ rooms }) => Option.fromNullable(rooms.find((known) => known.room === room))
  ))
  const options = Option.match(found, { onNone: () => wanted, onSome: ({ options }) => options ?? {} })
  if (Object.entries(wanted).some(([name, value]) => !isEqual(options[name], value))) {
    const detail = `Room ${room} is already open with ${RoomSet.written(options)}. Choose another with --room, or ` +
      "remove --set."
    return yield* new NodeProgram.StartError({ detail })
  }
})

const startError = (error: Effect.Effect.Error<ReturnType<typeof BotsPlaying.play>>) =>
  new NodeProgram.StartError({
    detail: error._tag === "NoBotError"
      ? `${error.detail} Remove --ui bot.`
      : error._tag === "SeatError" && error.reason === "full"
      ? `${error.detail} Choose another room with --room.`
      : error.detail
  })

/** The player saved under this name when the program was last killed, or a new one. */
const keptPlayer = Effect.fnUntraced(function*(given: Given) {
  const { cluster, dataDir, name, room, ui } = given
  const state = yield* stateDirectory
  const directory = Option.getOrElse(dataDir, () => state)
  const whose = [cluster, room, ui, Option.getOrElse(name, () => "")]
  // The seat waits for the updated program.
  const barring = yield* Effect.forkScoped(barred(room))
  return yield* SeatFile.hold(directory, whose, newPlayer(given), () => barring.unsafePoll() !== null)
})

const barred = (room: RoomId) => Effect.flatMap(GameClient, (client) => client.barred(room))

/** A player with the requested name and a colour that is free in the room. */
const newPlayer = Effect.fnUntraced(function*({ color, name, room, ui }: Given) {
  const client = yield* GameClient
  const found = yield* Effect.timeoutOption(Stream.runHead(client.watch(room)), 1_000)
  const beside = Option.match(Option.flatten(found), {
    onNone: () => [],
    onSome: ({ view }) => Object.values(view.seats).map((seat) => seat.profile)
  })
  const token = yield* BotsPlaying.freshToken
  const chosen = BotProfiles.choose(token, beside)
  const machine = hostname()
  const own = ui === "bot" || !OptionChecks.isPlayerName(machine) ? chosen.name : machine
  const profile = {
    name: Option.getOrElse(name, () => own),
    color: Option.getOrElse(color, () => chosen.color)
  }
  return { token, profile } satisfies Player
})

/** Holds an idle seat that is ready for every match, and prints one JSON line for each change. */
const sit = Effect.fnUntraced(function*(room: RoomId, player: Player) {
  const client = yield* GameClient
  const held = yield* client.take(room, player)
  yield* Effect.addFinalizer(() => held.leave)
  let previous = ""
  const print = (what: object) =>
    Effect.suspend(() => {
      const text = JSON.stringify(what)
      if (text === previous) return Effect.void
      previous = text
      return Console.log(JSON.stringify({ atMs: performance.timeOrigin + performance.now(), ...what }))
    })
  yield* Stream.runForEach(client.watch(room), (shown) =>
    Effect.gen(function*() {
      const { match } = shown.view
      const seat = held.within(shown)
      const winner = shown.view.context?.result?.winner ?? null
      yield* print({ epoch: shown.epoch, seat, stage: match?.stage ?? null, round: match?.round ?? null, winner })
      const due = match === null || seat === null ? null : Match.due(match, seat, true)
      if (due !== null) yield* held.act(due.act, due.ballot)
    }))
})
