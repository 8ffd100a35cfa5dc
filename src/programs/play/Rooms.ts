/** `hostless rooms`: the rooms of a cluster of servers or runners. */
import { Command, Options } from "@effect/cli"
import { Console, Duration, Effect, Option } from "effect"
import * as ServerRooms from "../../layers/clients/ServerRooms.ts"
import type { RoomList } from "../../protocol/RoomList.ts"
import type { RoomSummary } from "../../protocol/Session.ts"
import type { Status } from "../../protocol/Status.ts"
import { games } from "../../showcase/games/BuiltIn.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as Ink from "../cli/Ink.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as Table from "../cli/Table.ts"
import * as RoomCommands from "../host/backend/RoomCommands.ts"
import * as NodePage from "../node/NodePage.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import * as OperatorToken from "../node/OperatorToken.ts"
import * as RunningNodes from "../node/RunningNodes.ts"
import * as RoomSet from "../rules/RoomSet.ts"
import * as List from "./List.ts"
import * as ThinClientOptions from "./ThinClientOptions.ts"

/** Ample, since servers answer immediately and the request is retried. */
const answerWithinMs = 5_000

const options = {
  ...ThinClientOptions.options,
  url: OptionChecks.optional(
    Options.text("url"),
    "URL",
    "the address that a server, runner or gateway printed (default: one of yours on this machine, unless --peer is given)"
  ),
  ...OperatorToken.options,
  json: Options.boolean("json").pipe(Options.withDescription("prints a JSON array"))
}

type Given = Command.Command.ParseConfig<typeof options>

/** The game and its rooms, from the first server that knows a host. */
const find = (given: Given) =>
  NodeProgram.ownAddress(given).pipe(
    Effect.flatMap((address) =>
      Effect.provide(ServerRooms.ask(address, given.playerKey), ThinClientOptions.serverList(given, address))
    ),
    Effect.timeoutFail({
      duration: Duration.millis(answerWithinMs),
      onTimeout: () =>
        new NodeProgram.StartError({
          detail:
            `No server of ${given.cluster} answered within ${answerWithinMs / 1_000} s. ${
              ThinClientOptions.advice(given)
            } ` +
            "For runners, give the address of a runner or gateway with --url."
        })
    })
  )

const stateOf = ({ players, seatsMax, stage }: RoomSummary): string =>
  stage !== null && stage !== "lobby" && stage !== "over" ? stage : players < seatsMax ? "open" : "full"

const columnsOf = (ink: Ink.Ink): ReadonlyArray<Table.Column<RoomSummary>> => [
  { title: "room", cell: ({ room }) => room, ink: () => ink.bold },
  { title: "players", cell: ({ players, seatsMax }) => `${players} of ${seatsMax}`, align: "right" },
  { title: "state", cell: stateOf, ink: (room) => stateOf(room) === "open" ? ink.good : ink.quiet },
  { title: "options", cell: ({ options }) => RoomSet.written(options ?? {}) }
]

const describe = (
  game: string,
  { cluster, playerKey }: Given,
  rooms: ReadonlyArray<RoomSummary>,
  ink: Ink.Ink
): string => {
  // `hostless join` has only the built-in games.
  if (!Object.hasOwn(games, game)) {
    return rooms.length === 0 ? `No ${game} room is open.` : Table.format(columnsOf(ink), rooms, ink).join("\n")
  }
  const join = `hostless join${cluster === "lan" ? "" : ` --cluster ${List.quoted(cluster)}`}`
    + (playerKey === undefined ? "" : " --player-key PLAYER_KEY")
  if (rooms.length === 0) return `No ${game} room is open. Open one with "${join}".`
  return Table.format<RoomSummary>(
    [
      ...columnsOf(ink),
      { title: "to join", cell: ({ room }) => `${join} --room ${List.quoted(room)}` }
    ],
    rooms,
    ink
  ).join("\n")
}

const atPage = Effect.fnUntraced(function*(page: string, json: boolean) {
  const { rooms, unanswered } = yield* NodePage.rooms(page)
  const ink = Ink.ofOutput()
  const table = Table.format<RoomList["rooms"][number]>(
    [...columnsOf(ink), { title: "runner", cell: ({ runner }) => runner }],
    rooms,
    ink
  )
  if (json || rooms.length > 0) yield* Console.log(json ? JSON.stringify(rooms, null, 2) : table.join("\n"))
  else if (unanswered.length === 0) yield* Console.log("No room is open.")
  if (unanswered.length > 0) {
    return yield* new NodePage.NodePageError({
      detail: `The list is incomplete: no answer from ${unanswered.join(", ")}.`
    })
  }
})

/** One of this user's nodes of the cluster on this machine. */
const nearby = (
  { cluster, peer }: Given,
  isWanted: (status: Status) => boolean
): Effect.Effect<Option.Option<string>> =>
  Effect.flatMap(
    RunningNodes.all,
    (pages) =>
      Effect.findFirst(peer.length > 0 ? [] : pages, (page) =>
        Effect.match(NodePage.status(page), {
          onSuccess: (status) => status.cluster === cluster && isWanted(status),
          onFailure: () => false
        }))
  )

const list = Effect.fnUntraced(function*(given: Given) {
  // Runners and gateways do not answer broadcasts.
  const page = Option.isSome(given.url) ? given.url : yield* nearby(given, ({ sharding }) => sharding !== undefined)
  if (Option.isSome(page)) return yield* atPage(page.value, given.json)
  const { game, rooms } = yield* find(given)
  if (rooms !== null) {
    return yield* Console.log(
      given.json ? JSON.stringify(rooms, null, 2) : describe(game, given, rooms, Ink.ofOutput())
    )
  }
  const own = yield* nearby(given, (status) => status.game === game)
  if (Option.isSome(own)) return yield* atPage(own.value, given.json)
  return yield* new NodePage.NodePageError({
    detail: `Players sign in to ${game}, so its rooms are not public. Give --url the address that a server printed.`
  })
})

export const command = Command.make(
  "rooms",
  options,
  (given) => list(given).pipe(OperatorToken.using(given), Effect.catchAll(ExitCode.complain))
).pipe(
  Command.withDescription("Lists the open rooms of a cluster. Its commands manage all rooms, with the backend token."),
  Command.withSubcommands(RoomCommands.all)
)
