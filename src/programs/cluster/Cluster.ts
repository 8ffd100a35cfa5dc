/** `hostless runner`, `gateway` and `drain`: rooms spread over many machines (docs/run-a-cluster.md). */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Option, Struct } from "effect"
import { warnIfKeyChanges } from "../../layers/node/StartChecks.ts"
import type { Status } from "../../protocol/Status.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as LogFile from "../cli/LogFile.ts"
import * as Logging from "../cli/Logging.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import { gameOf } from "../look/replay/Files.ts"
import * as BackendToken from "../node/BackendToken.ts"
import * as BuiltInGames from "../node/BuiltInGames.ts"
import * as Hosting from "../node/Hosting.ts"
import * as Invitations from "../node/Invitations.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as NodePage from "../node/NodePage.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import * as OperatorToken from "../node/OperatorToken.ts"
import * as RunningNodes from "../node/RunningNodes.ts"
import * as ServerOption from "../node/ServerOption.ts"
import * as ClusterOptions from "./ClusterOptions.ts"

const running = Effect.promise(() => import("./Running.ts"))

const both = {
  game: Options.text("game").pipe(
    Options.withPseudoName("NAME|FILE"),
    Options.withDescription(
      `the game to run: ${BuiltInGames.names.join(", ")}, or a file such as ./game.js (default: gather)`
    ),
    Options.withDefault("gather")
  ),
  ...Struct.pick(NodeOptions.all, "name", "cluster", "join", "ip", "httpPort", "perAddress", "roomsMax", "logFile"),
  operatorToken: OperatorToken.ofNode,
  backendToken: BackendToken.ofNode,
  server: ServerOption.server
}

const shared = Effect.fnUntraced(
  function*(given: Command.Command.ParseConfig<typeof both> & { readonly share: boolean }) {
    return {
      ...Struct.pick(given, "backendToken", "cluster", "operatorToken", "perAddress", "share"),
      game: yield* gameOf(given.game),
      key: yield* ClusterOptions.key,
      name: Option.getOrUndefined(given.name),
      httpPort: Option.getOrUndefined(given.httpPort),
      roomsMax: Option.getOrUndefined(given.roomsMax)
    }
  }
)

const runnerOptions = {
  ...both,
  private: Invitations.options.private,
  storage: ClusterOptions.storage(
    "the database that all runners share, as postgres://… (or GAME_STORAGE); required"
  ),
  linkPort: OptionChecks.optional(
    OptionChecks.integer("link-port", 1, NodeOptions.portMax),
    "PORT",
    "the TCP port for other runners and gateways (default: 43234, or the next free port)"
  ),
  newGame: ClusterOptions.newGame,
  without: ClusterOptions.without,
  advertise: ClusterOptions.advertise,
  dataDir: OptionChecks.optional(
    Options.text("data-dir"),
    "DIR",
    "where this runner keeps the invitation of a private cluster"
  ),
  journalSync: OptionChecks.optional(
    OptionChecks.parsed(
      "journal-sync",
      "actions, ack, or a time from 10ms to 9999ms",
      (text) => text === "ack" || text === "actions" ? text : /^[1-9]\d{1,3}ms$/.test(text) ? parseInt(text) : null
    ),
    "TIME|actions|ack",
    "what waits for the storage; actions: everything but plain ticks; ack: everything; a time: nothing, and that much play is lost if a room's owner and standby fail together (default: actions)"
  ),
  undoVersion: OptionChecks.optional(
    OptionChecks.integer("undo-version", 2, Number.MAX_SAFE_INTEGER),
    "N",
    "takes back the rooms that were migrated to this newer version of the game, as they were before, once that version's runners have stopped"
  ),
  share: Options.boolean("share").pipe(
    Options.withDescription(
      "lets other machines read the health checks, and the metrics if they have the operator token"
    )
  )
}

const needsDatabase = new NodeProgram.StartError({
  detail: "Runners and gateways need PostgreSQL: give the runners --storage postgres://…. "
    + "Without a database, run \"hostless serve --storage embedded\", which is a runner and a gateway in one process. "
    + "It continues a single runner's rooms, given the same --game, --cluster and --data-dir. "
    + "Move those of several voters with \"hostless convert\"."
})

export const runner = Command.make("runner", runnerOptions, (given) =>
  Effect.gen(function*() {
    if (!Option.exists(given.storage, (storage) => storage !== "embedded")) return yield* needsDatabase
    const options = yield* shared(given)
    const { version } = options.game
    if (Option.exists(given.undoVersion, (undone) => undone <= version)) {
      return yield* new NodeProgram.StartError({
        detail: `--undo-version takes a newer version than this game's, which is ${version}. Remove it after the undo.`
      })
    }
    const hooks = yield* ServerOption.layerOf(given.server, options.game)
    const privacy = yield* Invitations.choose(given)
    const { guest, invitation } = privacy
    const { placed, runner } = yield* running
    const run = placed("runner", given, (where) =>
      runner({
        ...options,
        ...where,
        invitation,
        guest,
        journalSync: Option.getOrUndefined(given.journalSync),
        newGame: Option.getOrUndefined(given.newGame),
        without: Option.getOrUndefined(given.without),
        undoVersion: Option.getOrUndefined(given.undoVersion)
      }, privacy))
    yield* Effect.provide(Effect.provide(run, hooks), yield* LogFile.layerOf(given.logFile))
  }).pipe(Logging.withInfoByDefault, Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Hosts some of a cluster's rooms and acts as a standby for other runners.")
  )

const gatewayOptions = {
  ...both,
  httpPort: Hosting.httpPort,
  storage: ClusterOptions.storage(
    "the runners' database, as postgres://…, where the gateway registers its key (or GAME_STORAGE); required without --join"
  ),
  peer: OptionChecks.places("peer").pipe(
    Options.withPseudoName("HOST:PORT"),
    Options.withDescription(
      "the address of a runner, which reports the others; repeatable (or GAME_PEERS, comma-separated; default: a runner on this machine)"
    )
  ),
  ...Struct.pick(
    NodeOptions.all,
    "share",
    "origin",
    "trustProxy",
    "proxyIp",
    "proxyHops",
    "proxyHeader",
    "screensMax",
    "scene",
    "app",
    "allowOrigin",
    "allowEmbed"
  )
}

const needsProof = new NodeProgram.StartError({
  detail: [
    "Runners link only with a gateway that proves itself. Give it their database, as --storage or GAME_STORAGE:",
    "  hostless gateway … --storage postgres://USER:PASSWORD@HOST/DATABASE",
    "If the runners have an invitation, give it that instead, as --join or GAME_JOIN:",
    "  hostless gateway … --join INVITATION"
  ].join("\n")
})

export const gateway = Command.make("gateway", gatewayOptions, (given) =>
  Effect.gen(function*() {
    const storage = Option.getOrUndefined(given.storage)
    if (storage === "embedded") return yield* needsDatabase
    if (storage === undefined && given.join === undefined) return yield* needsProof
    yield* NodeProgram.checkScene(given.scene)
    yield* NodeProgram.checkApp(given.app)
    const options = yield* shared(given)
    const hooks = yield* ServerOption.layerOf(given.server, options.game, "gateway")
    const node = {
      ...options,
      ...NodeOptions.pageOptions(given),
      ...yield* Hosting.pageOptions(given),
      invitation: given.join?.invitation,
      guest: given.join !== undefined,
      storage,
      address: yield* NodeProgram.ownAddress(given),
      peers: given.peer.length > 0 ? given.peer : [Option.getOrElse(given.ip, () => "127.0.0.1")]
    }
    if (Hosting.isProxied(node)) yield* warnIfKeyChanges(node)
    const run = Effect.provide((yield* running).gateway(node), yield* Hosting.archiveOf(node))
    yield* Effect.provide(Effect.provide(run, hooks), yield* LogFile.layerOf(given.logFile))
  }).pipe(Logging.withInfoByDefault, Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Serves the page for the rooms of all runners. Players stay connected when a runner fails.")
  )

const ownOf = ({ peerId, sharding }: Status) =>
  sharding?.runners.find((one) => one.peerId === (sharding.runner ?? peerId))

const onlyRunner = Effect.gen(function*() {
  const pages = yield* Effect.filter(
    yield* RunningNodes.all,
    (page) => Effect.isSuccess(Effect.flatMap(NodePage.status(page), (status) => Effect.fromNullable(ownOf(status))))
  )
  if (pages.length === 1) return pages[0]!
  return yield* new NodePage.NodePageError({
    detail: `Found ${pages.length} runners on this machine. Choose one with --url, using the address that it printed.`
  })
})

const drainOptions = {
  url: OptionChecks.optional(
    Options.text("url"),
    "URL",
    "the address that the runner printed (default: your only runner on this machine)"
  ),
  ...OperatorToken.options,
  noWait: Options.boolean("no-wait").pipe(Options.withDescription("returns without waiting for the rooms to move"))
}

export const drain = Command.make("drain", drainOptions, ({ noWait, operatorToken, url }) =>
  Effect.gen(function*() {
    const page = Option.getOrNull(url) ?? (yield* onlyRunner)
    yield* NodePage.decide(page, "api/drain")
    if (noWait) return
    for (let previous = "";;) {
      const status = yield* Effect.delay(NodePage.status(page), 250)
      if (status.sharding!.isDrained) return yield* Console.log(`${status.name} is drained. You can stop it now.`)
      const progress = status.waitsFor ??
        `${status.rooms.length} rooms with ${status.players.length} players are still on this runner`
      if (progress !== previous) {
        previous = progress
        yield* Console.error(progress)
      }
    }
  }).pipe(OperatorToken.using({ operatorToken }), Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription(
      "Moves a runner's rooms to other runners. If none runs the same version of the game, waits until the rooms are empty."
    )
  )
