/** `hostless runner`, `gateway` and `drain`: rooms spread over many machines (docs/run-a-cluster.md). */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Option, Struct } from "effect"
import { games } from "../games/index.ts"
import type { Status } from "../protocol/Status.ts"
import * as ClusterOptions from "./cluster/ClusterOptions.ts"
import * as ExitCode from "./ExitCode.ts"
import * as LogFile from "./LogFile.ts"
import * as NodeOptions from "./NodeOptions.ts"
import * as NodePage from "./NodePage.ts"
import * as NodeProgram from "./NodeProgram.ts"
import * as OptionChecks from "./OptionChecks.ts"
import { gameOf } from "./replay/Files.ts"
import * as RunningNodes from "./RunningNodes.ts"

const running = Effect.promise(() => import("./cluster/Running.ts"))

const both = {
  game: Options.text("game").pipe(
    Options.withPseudoName("NAME|FILE"),
    Options.withDescription(
      `what is played: ${Object.keys(games).join(", ")}, or the file of your own game, as ./game.js; by default gather`
    ),
    Options.withDefault("gather")
  ),
  ...Struct.pick(NodeOptions.all, "name", "cluster", "ip", "httpPort", "perAddress", "roomsMax", "logFile")
}

const shared = Effect.fnUntraced(
  function*(given: Command.Command.ParseConfig<typeof both> & { readonly share: boolean }) {
    return {
      ...Struct.pick(given, "cluster", "perAddress", "share"),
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
  storage: ClusterOptions.storage(
    "where runners agree, the same for all: raft:HOST:PORT,… names those of them that vote, postgres://… a database; or GAME_STORAGE; by default this runner is alone"
  ),
  linkPort: OptionChecks.optional(
    OptionChecks.integer("link-port", 1, NodeOptions.portMax),
    "PORT",
    "the TCP port for other runners and gateways; by default 43234"
  ),
  dataDir: OptionChecks.optional(
    Options.text("data-dir"),
    "DIR",
    "where a voter keeps its Raft log; by default in your state directory"
  ),
  journalSync: OptionChecks.optional(
    OptionChecks.parsed(
      "journal-sync",
      "ack, or 10ms to 9999ms",
      (text) => text === "ack" ? text : /^[1-9]\d{1,3}ms$/.test(text) ? parseInt(text) : null
    ),
    "TIME|ack",
    "how much play may be lost when a room's owner and standby die together; ack: none, and screens wait for the storage; by default 100ms"
  ),
  share: Options.boolean("share").pipe(
    Options.withDescription("lets other machines ask for its health, and with GAME_KEY for its metrics")
  )
}

export const runner = Command.make("runner", runnerOptions, (given) =>
  Effect.gen(function*() {
    const options = yield* shared(given)
    const where = yield* ClusterOptions.whereabouts(given, options.game.name)
    const run = (yield* running).runner({ ...options, ...where, journalSync: Option.getOrUndefined(given.journalSync) })
    yield* Effect.provide(run, yield* LogFile.layerOf(given.logFile))
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Hosts a share of a cluster's rooms, and stands by for those of other runners.")
  )

const gatewayOptions = {
  ...both,
  peer: OptionChecks.places("peer").pipe(
    Options.withPseudoName("HOST:PORT"),
    Options.withDescription(
      "a runner, which tells of the others; may be repeated; or GAME_PEERS, with commas; by default one on this machine"
    )
  ),
  ...Struct.pick(NodeOptions.all, "share", "origin", "trustProxy", "proxyIp", "screensMax", "scene")
}

export const gateway = Command.make("gateway", gatewayOptions, (given) =>
  Effect.gen(function*() {
    yield* NodeProgram.checkScene(given.scene)
    const run = (yield* running).gateway({
      ...yield* shared(given),
      ...NodeOptions.pageOptions(given),
      address: yield* NodeProgram.ownAddress(given),
      peers: given.peer.length > 0 ? given.peer : [Option.getOrElse(given.ip, () => "127.0.0.1")]
    })
    yield* Effect.provide(run, yield* LogFile.layerOf(given.logFile))
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Serves the page for the rooms of all runners; its players stay when a runner dies.")
  )

const ownOf = ({ peerId, sharding }: Status) => sharding?.runners.find((one) => one.peerId === peerId)

const onlyRunner = Effect.gen(function*() {
  const pages = yield* Effect.filter(
    yield* RunningNodes.all,
    (page) => Effect.isSuccess(Effect.flatMap(NodePage.status(page), (status) => Effect.fromNullable(ownOf(status))))
  )
  if (pages.length === 1) return pages[0]!
  return yield* new NodePage.NodePageError({
    detail: `You run ${pages.length} runners here: name one with --url, by the address that it printed.`
  })
})

const drainOptions = {
  url: OptionChecks.optional(
    Options.text("url"),
    "URL",
    "the address that the runner printed; by default the only one that you run on this machine"
  ),
  noWait: Options.boolean("no-wait").pipe(Options.withDescription("returns at once"))
}

export const drain = Command.make("drain", drainOptions, ({ noWait, url }) =>
  Effect.gen(function*() {
    const page = Option.getOrNull(url) ?? (yield* onlyRunner)
    yield* NodePage.decide(page, "api/drain")
    if (noWait) return
    for (let said = "";;) {
      const status = yield* Effect.delay(NodePage.status(page), 250)
      if (status.sharding!.isDrained) return yield* Console.log(`${status.name} is drained: it can be ended now.`)
      const news = status.waitsFor ??
        `${status.rooms.length} rooms with ${status.players.length} players are still here`
      if (news !== said) yield* Console.error(said = news)
    }
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription(
      "Moves a runner's rooms to the others; where none has its version of the game, waits until they are empty."
    )
  )
