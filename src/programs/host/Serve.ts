/**
 * `hostless serve`: one server of a cluster for thin clients. Servers find each other by broadcast and link over UDP,
 * or do both through a broker, and elect one of them to host all rooms.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Layer, Option } from "effect"
import * as Networks from "../../layers/network/sockets/Networks.ts"
import * as LanNode from "../../layers/node/LanNode.ts"
import * as ProcessMetrics from "../../layers/node/ProcessMetrics.ts"
import { warnIfKeyChanges } from "../../layers/node/StartChecks.ts"
import { ClientGateway } from "../../services/clients/ClientGateway.ts"
import { Moderator } from "../../services/clients/Moderator.ts"
import { JoinCommand } from "../../services/http/JoinCommand.ts"
import { ProgramTimes } from "../../services/node/ProgramTimes.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { games } from "../../showcase/games/BuiltIn.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as LogFile from "../cli/LogFile.ts"
import * as Logging from "../cli/Logging.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as ClusterOptions from "../cluster/ClusterOptions.ts"
import * as Commentary from "../node/Commentary.ts"
import * as Hosting from "../node/Hosting.ts"
import * as Introduction from "../node/Introduction.ts"
import * as Invitations from "../node/Invitations.ts"
import * as JournalOptions from "../node/JournalOptions.ts"
import * as ModeratorKey from "../node/ModeratorKey.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import * as RunningNodes from "../node/RunningNodes.ts"
import * as ServerOption from "../node/ServerOption.ts"
import * as Timeouts from "../node/Timeouts.ts"
import * as WebRtcOptions from "../node/WebRtcOptions.ts"
import type { Chosen } from "../rules/OwnGame.ts"

const options = {
  ...NodeOptions.all,
  ...WebRtcOptions.all,
  httpPort: Hosting.httpPort,
  server: ServerOption.server,
  quiet: Commentary.quiet,
  game: Options.choice("game", Object.keys(games)).pipe(
    Options.withDescription(
      "the game to run, or your own game's file, such as ./game.js (default: pong, or the link's game)"
    ),
    Options.map((name): Chosen => ({ game: games[name]! })),
    Options.withDefault(null)
  ),
  hz: OptionChecks.optional(
    OptionChecks.integer("hz", 1, 240),
    "N",
    "ticks per second, for benchmarks: the game runs correspondingly faster or slower; must be the same on all servers (default: the game's tick rate)"
  ),
  transport: NodeOptions.transport("udp"),
  storage: ClusterOptions.storage(
    "spreads the rooms over all servers, with standbys; takes the same values as in \"hostless runner\" (default: one server hosts all rooms)"
  ),
  advertise: ClusterOptions.advertise,
  controlPort: OptionChecks.optional(
    OptionChecks.integer("control-port", 0, NodeOptions.portMax),
    "PORT",
    "the port for other servers; 0 picks any free port (default: 50010, or 43234 with TCP; any free port if that is taken)"
  ),
  clientPort: OptionChecks.optional(
    OptionChecks.integer("client-port", 0, NodeOptions.portMax),
    "PORT",
    "the UDP port for \"hostless join\"; 0 picks any free port (default: 50020; any free port if that is taken)"
  )
}

type Asked = Command.Command.ParseConfig<typeof options>
type Given = Asked & { readonly game: Chosen }

const setupOf = (given: Given, address: string, privacy: Invitations.Chosen): Commentary.Setup => ({
  ...given,
  command: "serve",
  gameArgument: given.game.file ?? given.game.game.name,
  address,
  privacy,
  isSharded: Option.isSome(given.storage),
  hasOwnStorage: Option.exists(given.storage, (storage) => "voters" in storage && storage.voters.length === 0)
})

/** Runs a runner and a gateway in one process. */
const sharded = Effect.fnUntraced(function*(given: Given, node: LanNode.Options, setup: Commentary.Setup) {
  if (
    typeof given.transport === "object" || given.quorum || Option.isSome(given.election) ||
    Option.contains(given.controlPort, 0)
  ) {
    return yield* new NodeProgram.StartError({
      detail:
        "With --storage, servers link over TCP on fixed ports and hold no election. It cannot be combined with a broker, --quorum, --election or --control-port 0."
    })
  }
  if (Option.isSome(given.journalKeep)) {
    yield* Console.error("hostless: Servers with --storage record no replays, so --journal-keep has no effect.")
  }
  yield* warnIfKeyChanges(node)
  const { placed, server } = yield* Effect.promise(() => import("../cluster/Running.ts"))
  const sync = node.journal?.sync
  const runner = {
    ...node,
    httpPort: 0,
    share: false,
    stopDelayMs: 0,
    journalSync: sync === "100ms" || sync === "off" ? 100 : sync
  } as const
  const gateway = {
    ...node,
    peers: [],
    clientPort: Option.getOrUndefined(given.clientPort)
  }
  yield* placed(
    { ...given, linkPort: given.controlPort },
    node.game.name,
    (where) => server({ ...runner, ...where }, gateway, setup)
  ).pipe(
    Effect.provideService(JoinCommand, Introduction.joinCommand(setup)),
    Effect.provide(yield* LogFile.layerOf(given.logFile)),
    (serving) => given.quiet || Logging.isTerminal() ? serving : Logging.withInfoByDefault(serving)
  )
})

const serve = (asked: Asked) =>
  Effect.gen(function*() {
    const loadMs = performance.now()
    if (Option.isSome(asked.storage) && (asked.relay.length > 0 || asked.join?.link !== undefined)) {
      return yield* new NodeProgram.StartError({
        detail: "Servers with --storage cannot link to browser tabs. Remove --storage."
      })
    }
    if (Option.isNone(asked.storage) && Option.isSome(asked.advertise)) {
      return yield* new NodeProgram.StartError({
        detail:
          "--advertise and GAME_ADVERTISE need --storage. Without it, give this server's address to the others with --peer."
      })
    }
    const site = yield* WebRtcOptions.siteOf(asked)
    const given: Given = {
      ...asked,
      game: (yield* WebRtcOptions.gameOf(site, asked.game)) ?? { game: games["pong"]! },
      cluster: WebRtcOptions.clusterOf(site, asked.cluster)
    }
    const game = { ...given.game.game, ...(Option.isSome(given.hz) && { tickRate: given.hz.value }) }
    yield* NodeProgram.check(given, game)
    const hooks = yield* ServerOption.layerOf(given.server, game, site === null ? "host" : "tabs")
    const address = yield* NodeProgram.ownAddress(given)
    const privacy = yield* NodeOptions.invitationOf(given, game)
    const node = {
      ...NodeOptions.layerOptions(given, { address, game, privacy }),
      ...yield* Hosting.pageOptions(given),
      key: yield* ClusterOptions.key
    }
    const setup = setupOf(given, address, privacy)
    const archive = yield* Hosting.archiveOf(node, Option.getOrUndefined(given.storage))
    if (Option.isSome(given.storage)) return yield* Effect.provide(sharded(given, node, setup), [hooks, archive])
    const server = LanNode.serverLayer(
      yield* WebRtcOptions.applied(site, {
        rehearse: yield* Timeouts.warmsUp,
        timeouts: yield* Timeouts.fromEnvironment,
        ...node,
        transport: given.transport,
        linkPort: Option.getOrUndefined(given.controlPort),
        clientPort: Option.getOrUndefined(given.clientPort)
      })
    )
    yield* NodeProgram.untilInterrupted(Effect.zipRight(announce(setup), Commentary.start(setup))).pipe(
      Effect.provide(Layer.merge(server, ProcessMetrics.layer)),
      Effect.provide([hooks, archive]),
      Effect.provideService(JoinCommand, Introduction.joinCommand(setup)),
      Effect.provideService(ProgramTimes, { loadMs }),
      Effect.provideService(Moderator, yield* ModeratorKey.own),
      Effect.provide(JournalOptions.desyncReports(given.dataDir)),
      RunningNodes.known,
      Effect.provide(yield* LogFile.layerOf(given.logFile))
    )
  }).pipe(Effect.catchAll(ExitCode.complainOf({ "LinkError:port": "--control-port" })))

/** Builds the command around the option that supplies its game. */
export const commandOf = (game: Options.Options<Chosen | null>) =>
  Command.make("serve", { ...options, game }, serve).pipe(
    Command.withDescription("Runs one server of a cluster that players join from their own machines.")
  )

export const command = commandOf(options.game)

const announce = Effect.fnUntraced(function*(setup: Commentary.Setup) {
  yield* Commentary.showPage(setup)
  if (Commentary.showsLinks(setup)) return yield* Invitations.show(setup.privacy, true)
  const { place: control } = yield* PeerLinks
  const { place: clients } = yield* ClientGateway
  const [address, ...others] = Networks.addressesOf(control.address)
  yield* Console.log(
    `servers: ${Networks.withPort(address, control.port)}  players: ${Networks.withPort(address, clients.port)}`
  )
  if (others.length > 0) yield* Console.log(`on other networks of this machine: ${others.join(", ")}`)
  yield* Invitations.show(setup.privacy, true)
})
