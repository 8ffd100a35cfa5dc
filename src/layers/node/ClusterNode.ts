/**
 * Complete runners and gateways, as started by `hostless runner` and `hostless gateway`. Runners host rooms, and
 * gateways serve players. See docs/run-a-cluster.md.
 */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Clock, Effect, Layer } from "effect"
import { nameOf } from "../../protocol/Ids.ts"
import { usualPorts } from "../../protocol/Ports.ts"
import type { AdvertisedPlace } from "../../protocol/Registry.ts"
import type { SignIn } from "../../protocol/Stores.ts"
import { Accounts } from "../../services/clients/Accounts.ts"
import { ofServer } from "../../services/clients/Capacity.ts"
import { Discovery, type Place } from "../../services/Discovery.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Deployment } from "../../services/host/RuleErrors.ts"
import { PageServer } from "../../services/http/PageServer.ts"
import { FailureDetector } from "../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { TrustedKeys } from "../../services/network/TrustedKeys.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { labelled } from "../../services/node/NodeLabels.ts"
import { background } from "../../services/node/Supervisor.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import * as DiskHealth from "../../services/storage/DiskHealth.ts"
import * as ClientGatewayUdp from "../clients/sessions/ClientGatewayUdp.ts"
import * as SessionsServed from "../clients/sessions/SessionsServed.ts"
import { limitsOf } from "../hosting/process/NodeLimits.ts"
import * as RuleTimeouts from "../hosting/process/RuleTimeouts.ts"
import * as PageOperations from "../http/page/PageOperations.ts"
import * as PageServerHttp from "../http/page/PageServerHttp.ts"
import * as WebGatewayHttp from "../http/page/WebGatewayHttp.ts"
import * as RoomsOverPort from "../http/rooms/RoomsOverPort.ts"
import * as DiscoveryStatic from "../network/discovery/DiscoveryStatic.ts"
import * as DiscoveryUdp from "../network/discovery/DiscoveryUdp.ts"
import * as BeatChannelNone from "../network/health/BeatChannelNone.ts"
import * as NodeIdentityFixed from "../network/identity/NodeIdentityFixed.ts"
import * as NodeIdentityFresh from "../network/identity/NodeIdentityFresh.ts"
import * as PeerLinksTcp from "../network/links/PeerLinksTcp.ts"
import * as GatewayEngine from "../server/gateway/GatewayEngine.ts"
import { KnownRegistry } from "../server/placement/KnownRegistry.ts"
import { OwnLink } from "../server/placement/OwnLink.ts"
import * as RunnerPlaces from "../server/placement/RunnerPlaces.ts"
import * as TrustedKeysStored from "../server/placement/TrustedKeysStored.ts"
import * as PlayersStored from "../server/players/PlayersStored.ts"
import * as SignIns from "../server/players/SignIns.ts"
import * as ReplayDatabaseSqlite from "../server/replays/ReplayDatabaseSqlite.ts"
import * as RunnerEngine from "../server/RunnerEngine.ts"
import * as SharedLayers from "../server/SharedLayers.ts"
import * as Monitoring from "../server/status/Monitoring.ts"
import { statesIn } from "../server/storage/JournalStates.ts"
import * as OtherGames from "../server/storage/OtherGames.ts"
import type * as ClusterStoragePostgres from "../server/storage/postgres/ClusterStoragePostgres.ts"
import * as EmbeddedStorage from "./directory/EmbeddedStorage.ts"
import type * as LanNode from "./LanNode.ts"
import { StartError } from "./StartChecks.ts"

interface Options
  extends
    Pick<LanNode.Options, "address" | "cluster" | "game" | "httpPort" | "name" | "perAddress" | "roomsMax" | "share">,
    Pick<LanNode.Options, "guest" | "invitation" | "timeouts">,
    Pick<PageServerHttp.PageServerOptions, "backendToken" | "key" | "operatorToken">
{}

export interface RunnerOptions extends Options, Pick<RunnerEngine.Options, "journalSync" | "undoVersion"> {
  /**
   * The port on which the runner listens for links.
   * @default 43234
   */
  readonly linkPort?: number | undefined
  /**
   * Where other runners and gateways reach this runner, as `HOST` or `HOST:PORT`. No two runners may have the same.
   * @default `address` and `linkPort`
   * @example "game-1.internal:43234"
   */
  readonly advertise?: string | undefined
  /**
   * Where the rooms are stored: in PostgreSQL, which any number of runners can share, or in a file of this runner's own. With
   * a file, the runner accepts links only if it has an `invitation`.
   */
  readonly storage: ClusterStoragePostgres.Options | EmbeddedStorage.Options
  /** The game's name, to confirm that it may start on a storage that holds only other games' unfinished rooms. It is needed once. */
  readonly newGame?: string | undefined
  /** Confirms that the server file no longer has these members, which the storage has been served with. It is needed once. */
  readonly without?: ReadonlyArray<SignIn> | undefined
}

export interface GatewayOptions
  extends
    Options,
    Pick<LanNode.Options, "origin" | "proxies" | "scene" | "app" | "allowOrigins" | "allowEmbed" | "screensMax">,
    Pick<LanNode.Options, "originAliases" | "proxyHeader" | "proxyHops" | "stopDelayMs">
{
  /** The link addresses of runners, each as `HOST:PORT` or `HOST`. One live runner is enough to discover the others. */
  readonly peers: ReadonlyArray<string>
  /** The runners' database, where the gateway registers its key and finds theirs. It needs this, or their `invitation`. */
  readonly storage?: Pick<ClusterStoragePostgres.Options, "url"> | undefined
}

const { localOf, textOf } = RunnerPlaces

const tcpLinksOf = ({ address, port }: Place, peers: ReadonlyArray<string>, onlyDials: boolean) =>
  SharedLayers.above.pipe(
    Layer.provideMerge(PeerLinksTcp.layer({ address, port, onlyDials })),
    Layer.provide([KnownRegistry.discovery, BeatChannelNone.layer]),
    Layer.provide(DiscoveryStatic.layer({ peers }))
  )

type Links = ReturnType<typeof tcpLinksOf>

const linksOf = (
  place: Place,
  peers: ReadonlyArray<string>,
  onlyDials = false
): Layer.Layer<
  Layer.Layer.Success<ReturnType<typeof SharedLayers.alone>>,
  Layer.Layer.Error<Links>,
  Layer.Layer.Context<Links>
> =>
  Layer.unwrapEffect(Effect.map(OwnLink, (end) =>
    end?.isAlone
      ? SharedLayers.alone({ ...place, port: usualPorts.linksTcp })
      : tcpLinksOf(place, peers, onlyDials)))

const selfOf = (options: Options & Pick<RunnerOptions, "undoVersion">, identity: Layer.Layer<NodeIdentity>) =>
  Layer.mergeAll(
    identity,
    SharedLayers.below(options.game),
    ClusterConfig.layer({
      ...options.timeouts,
      cluster: options.cluster ?? ClusterConfig.defaults.cluster,
      announceEveryMs: 500,
      invitation: options.invitation,
      guest: options.guest,
      undoVersion: options.undoVersion
    }),
    limitsOf(options, ofServer),
    RuleTimeouts.layer,
    Layer.succeed(Deployment, { hasOperator: true, isStored: true }),
    DiskHealth.layer,
    PageServerHttp.layer({ ...options, port: options.httpPort })
  )

const postgres = Effect.promise(() => import("../server/storage/PostgresParts.ts"))

type Storage = ReturnType<typeof ClusterStoragePostgres.layer | typeof EmbeddedStorage.layer>

const storageOf = (
  { game, newGame, storage }: RunnerOptions,
  bound: Place
): Layer.Layer<Layer.Layer.Success<Storage>, Layer.Layer.Error<Storage>, Layer.Layer.Context<Storage>> =>
  "url" in storage
    ? Layer.unwrapEffect(Effect.map(postgres, ({ storageLayer }) =>
      storageLayer(
        storage,
        (games) => OtherGames.check({ ...games, rooms: (name) => statesIn(games.rooms(name)) }, game.name, newGame)
      )))
    : EmbeddedStorage.layer(storage, localOf(bound), newGame)

/** A gateway beside a runner gets that runner's database from its context. */
const playersOf = ({ cluster = ClusterConfig.defaults.cluster, game, storage }: RunnerOptions | GatewayOptions) =>
  PlayersStored.layer(
    game,
    cluster,
    Effect.fnUntraced(function*(need) {
      if (storage !== undefined && "url" in storage) {
        return yield* (yield* postgres).makePlayers(storage.url, `${game.name}/${cluster}`)
      }
      return yield* new StartError({
        detail: `${need} cannot work on a gateway without the runners' database. Add --storage.`
      })
    })
  )

const warnIfForgetful = ({ name, remembers }: RunnerOptions["game"]) =>
  Layer.effectDiscard(
    Effect.flatMap(
      Accounts,
      (accounts) =>
        remembers === undefined || accounts !== null ? Effect.void : Effect.logWarning(
          `${name} has saved data or ratings, but this server has no accounts, so it saves nothing. Add a server file with guests: true.`
        )
    )
  )

const replayDatabaseOf = ({ cluster = ClusterConfig.defaults.cluster, game, storage }: RunnerOptions) =>
  "url" in storage
    ? Layer.unwrapEffect(
      Effect.map(postgres, ({ replaysLayer }) => replaysLayer(storage.url, game.replays !== undefined))
    )
    : ReplayDatabaseSqlite.layer(
      `${EmbeddedStorage.fileIn(storage.dataDir, game.name, cluster)}.replays`,
      game.replays !== undefined,
      { thread: storage.thread }
    )

const noPage = HttpServerResponse.text(
  "This is a runner. It serves /alive, /ready, /metrics and /api/status. Players connect to a gateway.\n",
  { status: 404 }
)

const operations = Layer.scopedDiscard(Effect.gen(function*() {
  const socket = yield* PageServer
  const request = yield* NodeHttpServer.makeHandler(
    Effect.catchTag(yield* PageOperations.make(socket), "RouteNotFound", () => noPage)
  )
  yield* socket.attach({ request, upgrade: (_, duplex) => duplex.destroy() })
}))

/**
 * A runner. It hands its rooms over when its scope closes. Each error's `detail` says what to do.
 *
 * @example
 * ```ts
 * const runner = ClusterNode.runnerLayer({
 *   game: MyGame,
 *   address: "10.0.0.1",
 *   storage: { url: "postgres://ada@10.0.0.9/game" }
 * })
 * ```
 */
export const runnerLayer = (options: RunnerOptions) => {
  const bound = { address: options.address, port: options.linkPort ?? usualPorts.linksTcp }
  return Layer.unwrapEffect(
    Effect.map(RunnerPlaces.advertised(bound, options.advertise), (advertised) => runnerAt(options, bound, advertised))
  ).pipe(SharedLayers.apart)
}

const runnerAt = (options: RunnerOptions, bound: Place, advertised: AdvertisedPlace) => {
  const { name = nameOf(textOf(advertised), 48), storage } = options
  const own = "url" in storage ? NodeIdentityFresh.generate() : { peerId: EmbeddedStorage.peerId }
  const admitsNobody = !("url" in storage) && options.invitation === undefined
  const identity = Effect.map(
    Clock.currentTimeMillis,
    (incarnation) => NodeIdentityFixed.make({ ...own, name, incarnation })
  )
  return operations.pipe(
    Layer.provide(Monitoring.readiness("runner")),
    Layer.provideMerge(RoomsOverPort.layer),
    Layer.provideMerge(RunnerEngine.layer({ ...options, advertised })),
    Layer.provide(replayDatabaseOf(options)),
    Layer.provide(Monitoring.cluster("runner")),
    Layer.provide(linksOf(bound, [], admitsNobody)),
    Layer.provideMerge(TrustedKeysStored.layer),
    Layer.provideMerge(playersOf(options)),
    Layer.provide(warnIfForgetful(options.game)),
    Layer.provide(SignIns.guard(options.without)),
    Layer.provide(storageOf(options, bound)),
    labelled,
    Layer.provideMerge(selfOf(options, Layer.effect(NodeIdentity, identity)))
  )
}

/**
 * A gateway. It serves the page to players, and provides `GameClient` and `RoomPlacement`.
 *
 * @example
 * ```ts
 * const gateway = ClusterNode.gatewayLayer({
 *   game: MyGame,
 *   address: "10.0.0.9",
 *   peers: ["10.0.0.1"],
 *   storage: { url: "postgres://ada@10.0.0.9/game" }
 * })
 * ```
 */
export const gatewayLayer = (options: GatewayOptions) =>
  WebGatewayHttp.layer.pipe(
    Layer.provide([warnIfAlone(options), SignIns.gatewayGuard]),
    Layer.provideMerge(SessionsServed.layer),
    Layer.provide(Monitoring.readiness("gateway")),
    Layer.provideMerge(RoomsOverPort.layer),
    Layer.provideMerge(GatewayEngine.layer),
    Layer.provide(Monitoring.cluster("gateway")),
    Layer.provideMerge(dialling(options)),
    Layer.provide(trustedKeysOf(options)),
    Layer.provideMerge(playersOf(options)),
    labelled,
    Layer.provideMerge(selfOf(options, NodeIdentityFresh.layer({ name: options.name }))),
    SharedLayers.apart
  )

/** A gateway that shares its process with a runner uses the runner's keys. */
const trustedKeysOf = ({ game, invitation, storage }: GatewayOptions) =>
  TrustedKeysStored.layerOf(
    Effect.gen(function*() {
      if ((yield* OwnLink) !== null) return yield* TrustedKeys
      if (storage !== undefined) {
        const { cluster } = yield* ClusterConfig
        return yield* TrustedKeysStored.make(yield* (yield* postgres).openKeys(storage.url, `${game.name}/${cluster}`))
      }
      return invitation !== undefined ? null : yield* new StartError({
        detail: "Runners link only with a gateway that proves itself. Give gatewayLayer their storage: { url }, "
          + "or give both layers the same invitation."
      })
    })
  )

const reachWithinMs = 5_000

/** A gateway stores nothing, so after a restart it only knows the addresses that it was given. */
const warnIfAlone = ({ peers }: GatewayOptions) =>
  Layer.scopedDiscard(Effect.gen(function*() {
    const { health } = yield* FailureDetector
    const { otherProtocols } = yield* PeerLinks
    // A runner of another release has answered, and the links have logged its refusal.
    const isAlone = Effect.map(health, ({ size }) => size === 0 && otherProtocols().length === 0)
    const warn = Effect.annotateLogs(
      Effect.logWarning(
        "No runner has answered. If these runners were replaced, pass a current one with --peer. "
          + "They must have the same release of hostless as this gateway, and the same database or invitation. "
          + "Runners need PostgreSQL; without it, run \"hostless serve\"."
      ),
      { peers: peers.join(",") }
    )
    yield* background("first link check", Effect.delay(Effect.whenEffect(warn, isAlone), reachWithinMs))
  }))

/** A gateway is exposed to players and trusts its links, so it only dials out and accepts no incoming links. */
const dialling = ({ address, peers }: GatewayOptions) => linksOf({ address, port: 0 }, peers, true)

type ServerGatewayOptions = GatewayOptions & Pick<LanNode.ServerOptions, "clientPort" | "discoveryPort">

/** The players of an app come through its page, so its server stays off the LAN unless it is given a port for thin clients. */
const announcing = (options: ServerGatewayOptions) =>
  options.app !== undefined && options.clientPort === undefined ? Layer.empty : Layer.scopedDiscard(
    Effect.flatMap(Effect.all([Discovery, PeerLinks]), ([{ announce }, { place }]) => announce(place))
  ).pipe(
    Layer.provide(
      Layer.provide(
        DiscoveryUdp.layer({ address: options.address, port: options.discoveryPort }),
        CurrentGame.layer(options.game)
      )
    )
  )

/** A gateway that also serves thin clients over UDP and answers their broadcast searches. */
export const serverGatewayLayer = (options: ServerGatewayOptions) =>
  announcing(options).pipe(
    Layer.provideMerge(ClientGatewayUdp.layer),
    Layer.provideMerge(gatewayLayer(options)),
    Layer.provide(ClientGatewayUdp.endpointLayer({ address: options.address, port: options.clientPort })),
    Layer.provide(limitsOf(options, ofServer))
  )
