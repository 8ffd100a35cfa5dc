/**
 * `hostless serve`. Your own game runs on a runner and a gateway in one process, which keep its rooms in a storage. A peer
 * cluster has no storage: its servers find each other, and elect one of them to host all rooms.
 */
import { Command, type Options } from "@effect/cli"
import { Console, Effect, Layer, Option } from "effect"
import * as ProcessMetrics from "../../layers/hosting/process/ProcessMetrics.ts"
import * as Networks from "../../layers/network/sockets/Networks.ts"
import * as ServerStart from "../../layers/node/directory/ServerStart.ts"
import type * as LanNode from "../../layers/node/LanNode.ts"
import type { Storage } from "../../layers/server/storage/StorageAddress.ts"
import { ClientGateway } from "../../services/clients/ClientGateway.ts"
import { Moderator } from "../../services/clients/Moderator.ts"
import { JoinCommand } from "../../services/http/JoinCommand.ts"
import { ProgramTimes } from "../../services/node/ProgramTimes.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as LogFile from "../cli/LogFile.ts"
import * as Logging from "../cli/Logging.ts"
import * as ClusterOptions from "../cluster/ClusterOptions.ts"
import * as BuiltInGames from "../node/BuiltInGames.ts"
import * as Commentary from "../node/Commentary.ts"
import * as Hosting from "../node/Hosting.ts"
import * as Introduction from "../node/Introduction.ts"
import * as Invitations from "../node/Invitations.ts"
import * as ModeratorKey from "../node/ModeratorKey.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import * as RunningNodes from "../node/RunningNodes.ts"
import * as ServerOption from "../node/ServerOption.ts"
import * as Timeouts from "../node/Timeouts.ts"
import * as WebRtcOptions from "../node/WebRtcOptions.ts"
import type { Chosen } from "../rules/OwnGame.ts"
import * as OwnPeers from "./OwnPeers.ts"
import { modeOf } from "./ServeMode.ts"
import { type Asked, options } from "./ServeOptions.ts"

type Given = Omit<Asked, "game" | "transport"> & {
  readonly game: Chosen
  readonly transport: NonNullable<Asked["transport"]>
}

/** Runs a runner and a gateway in one process. */
const onStorage = Effect.fnUntraced(
  function*(given: Given, storage: Storage, node: LanNode.Options, setup: Commentary.Setup) {
    const timeouts = yield* Timeouts.forStorage
    const { placed, server } = yield* Effect.promise(() => import("../cluster/Running.ts"))
    const sync = node.journal?.sync
    const runner = {
      ...node,
      timeouts,
      httpPort: 0,
      share: false,
      stopDelayMs: 0,
      newGame: Option.getOrUndefined(given.newGame),
      without: Option.getOrUndefined(given.without),
      journalSync: sync === "100ms" || sync === "off" ? 100 : sync
    } as const
    const gateway = { ...node, timeouts, clientPort: Option.getOrUndefined(given.clientPort) }
    yield* placed(
      "server",
      { ...given, storage: Option.some(storage), linkPort: given.controlPort },
      (where) => server({ ...runner, ...where }, { ...gateway, peers: [] }, setup)
    ).pipe((serving) => given.quiet || Logging.isTerminal() ? serving : Logging.withInfoByDefault(serving))
  }
)

const amongPeers = Effect.fnUntraced(
  function*(given: Given, site: WebRtcOptions.Site | null, node: LanNode.Options, setup: Commentary.Setup) {
    // A server with a storage loads none of the peers' transports and elections.
    const { serverLayer } = yield* Effect.promise(() => import("../../layers/node/LanNode.ts"))
    const Desyncs = yield* Effect.promise(() => import("../node/Desyncs.ts"))
    const server = serverLayer(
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
      Effect.provideService(Moderator, yield* ModeratorKey.own),
      Effect.provide(Desyncs.layer(given.dataDir)),
      RunningNodes.known
    )
  }
)

const serve = (asked: Asked) =>
  Effect.gen(function*() {
    const loadMs = performance.now()
    const chosen = asked.game ?? { game: yield* BuiltInGames.load("pong") }
    const mode = modeOf(asked, chosen)
    if (mode._tag === "refused") return yield* new NodeProgram.StartError(mode)
    const storage = mode._tag === "stored" ? mode.storage : undefined
    const own = mode._tag === "peers" ? OwnPeers.of(asked, mode.selectedBy) : null
    // Names are not addresses, so they do not conflict with a broker or with --relay-only.
    const addresses = own?.hasNames ? [] : asked.peer
    const site = yield* WebRtcOptions.siteOf({ ...asked, peer: addresses })
    const isLocal = storage !== undefined && Option.isNone(asked.storage) && Option.isNone(asked.dataDir)
    const given: Given = {
      ...asked,
      game: (yield* WebRtcOptions.gameOf(site, asked.game)) ?? chosen,
      cluster: WebRtcOptions.clusterOf(site, asked.cluster),
      ip: isLocal ? Option.orElseSome(asked.ip, () => "127.0.0.1") : asked.ip,
      election: own?.election ?? asked.election,
      storage: Option.fromNullable(storage),
      transport: asked.transport ?? "udp"
    }
    const game = { ...given.game.game, ...(Option.isSome(given.hz) && { tickRate: given.hz.value }) }
    yield* NodeProgram.check({ ...given, peer: addresses }, game)
    const selectedBy = mode._tag === "peers" ? mode.selectedBy : null
    if (Option.isSome(given.dataDir)) {
      const place = { dataDir: given.dataDir.value, game: game.name, cluster: given.cluster }
      if (storage === undefined) {
        yield* ServerStart.refuseStoredRooms(place, selectedBy)
        yield* ServerStart.refuseOtherGames({ ...place, game }, Option.getOrUndefined(given.newGame))
      } else if (storage === "embedded") yield* ServerStart.refusePeerRooms(place, Option.isSome(asked.storage))
    }
    const problem = own?.problem(Invitations.isAvailable(asked)) ?? null
    if (problem !== null) return yield* new NodeProgram.StartError({ detail: problem })
    const hooks = yield* ServerOption.layerOf(given.server, game, site === null ? "host" : "tabs")
    const address = yield* NodeProgram.ownAddress(given)
    const privacy = yield* own === null
      ? NodeOptions.invitationOf(given, game)
      : Invitations.choose(given, own.hasMajority ? "continues" : "journal")
    const node = {
      ...NodeOptions.layerOptions(given, { address, game, privacy }),
      ...yield* Hosting.pageOptions(given),
      key: yield* ClusterOptions.key
    }
    const setup: Commentary.Setup = {
      ...given,
      command: "serve",
      gameArgument: given.game.file ?? game.name,
      address,
      privacy,
      storage: storage && (storage === "embedded" ? storage : "PostgreSQL"),
      selectedBy
    }
    const archive = yield* Hosting.archiveOf(node, storage)
    const running = Effect.gen(function*() {
      if (storage === undefined) yield* amongPeers(given, site, node, setup)
      else yield* onStorage(given, storage, node, setup)
    })
    yield* running.pipe(
      Effect.provide([hooks, archive]),
      Effect.provideService(JoinCommand, Introduction.joinCommand(setup)),
      Effect.provideService(ProgramTimes, { loadMs }),
      Effect.provide(yield* LogFile.layerOf(given.logFile))
    )
  }).pipe(Effect.catchAll(ExitCode.complainOf({ "LinkError:port": "--control-port" })))

/** Builds the command around the option that supplies its game. */
export const commandOf = (game: Options.Options<Chosen | null>) =>
  Command.make("serve", { ...options, game }, serve).pipe(
    Command.withDescription("Runs a server that saves its rooms, or one of a peer cluster.")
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
