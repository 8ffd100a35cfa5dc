/** A complete LAN node, as started by `hostless play`, for programs that run their own game. */
import { type Config, Effect, Layer } from "effect"
import { join } from "node:path"
import { usualKeep } from "../../core/storage/Keep.ts"
import { tabSettings } from "../../core/tab/Settings.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { PerAddress } from "../../services/clients/AddressLimits.ts"
import { ofPlayer, ofServer } from "../../services/clients/Capacity.ts"
import type { RaftStorageError } from "../../services/consensus/RaftStorage.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Deployment } from "../../services/host/RuleErrors.ts"
import { ClusterConfig, type ClusterSettings, type Timeouts } from "../../services/node/ClusterConfig.ts"
import { layerConfig } from "../../services/node/LayerConfig.ts"
import { labelled } from "../../services/node/NodeLabels.ts"
import { Supervisor } from "../../services/node/Supervisor.ts"
import { MessageTap } from "../../services/node/Tracing.ts"
import * as DiskHealth from "../../services/storage/DiskHealth.ts"
import { Journal, noJournal } from "../../services/storage/Journal.ts"
import { LogsSetAside } from "../../services/storage/LogsSetAside.ts"
import * as GameClientReplay from "../clients/GameClientReplay.ts"
import * as ClientGatewayUdp from "../clients/sessions/ClientGatewayUdp.ts"
import * as SessionsServed from "../clients/sessions/SessionsServed.ts"
import * as AsideRetention from "../consensus/group/AsideRetention.ts"
import * as MajorityMark from "../consensus/group/MajorityMark.ts"
import * as RaftGroupStorageKept from "../consensus/group/RaftGroupStorageKept.ts"
import * as RaftGroupStorageMemory from "../consensus/group/RaftGroupStorageMemory.ts"
import { limitsOf } from "../hosting/process/NodeLimits.ts"
import * as RuleTimeouts from "../hosting/process/RuleTimeouts.ts"
import * as PageServerHttp from "../http/page/PageServerHttp.ts"
import * as PageStoreFile from "../http/page/PageStoreFile.ts"
import * as WebGatewayHttp from "../http/page/WebGatewayHttp.ts"
import * as RoomsOverPort from "../http/rooms/RoomsOverPort.ts"
import * as MembersFile from "../network/identity/MembersFile.ts"
import * as NodeIdentityFresh from "../network/identity/NodeIdentityFresh.ts"
import * as NodeIdentityKept from "../network/identity/NodeIdentityKept.ts"
import { expandHome } from "../network/identity/UserPath.ts"
import * as Engine from "../peer/engine/Engine.ts"
import * as EngineCommitted from "../peer/engine/EngineCommitted.ts"
import * as Shutdown from "../peer/engine/Shutdown.ts"
import * as TraceKept from "../peer/engine/TraceKept.ts"
import * as JournalFiles from "../peer/journal/JournalFiles.ts"
import type * as JournalOver from "../peer/journal/JournalOver.ts"
import * as NodeTransport from "../peer/NodeTransport.ts"
import * as PairFile from "../peer/PairFile.ts"
import * as SleepDiskFiles from "../peer/sleeping/SleepDiskFiles.ts"
import * as PlayersStored from "../server/players/PlayersStored.ts"
import * as Rehearsal from "./Rehearsal.ts"
import { StartError } from "./StartChecks.ts"

export interface Options extends NodeTransport.Options, Pick<ClusterSettings, "guest" | "invitation" | "undoVersion"> {
  readonly game: AnyGame
  /**
   * The node's display name.
   * @default the machine's name
   */
  readonly name?: string | undefined
  /**
   * Nodes with the same cluster name and game play together.
   * @default "lan"
   */
  readonly cluster?: string | undefined
  /**
   * The page's HTTP port, or 0 for any free port.
   * @default the first free port from 8080
   */
  readonly httpPort?: number | undefined
  /** See `PageServerOptions`. @internal */
  readonly platformPort?: number | undefined
  /**
   * The directory that stores the node's id, its accepted epoch, its page's keys and its rooms (the journal, or a
   * committed game's log). Without it, nothing survives a restart.
   */
  readonly dataDir?: string | undefined
  /** Sync and retention options for the journal in `dataDir`. */
  readonly journal?: JournalOver.Options | undefined
  /**
   * Whether other machines may open the page.
   * @default false
   */
  readonly share?: boolean | undefined
  /** The page's public URL behind a reverse proxy, such as `https://game.example/pong/`. */
  readonly origin?: string | undefined
  /** Further public URLs of the same page. Links use `origin`. */
  readonly originAliases?: ReadonlyArray<string> | undefined
  /**
   * The addresses or CIDR ranges of trusted proxies. If set, client addresses are read from the forwarding headers of requests from
   * these addresses or from this machine. By default those headers are ignored.
   */
  readonly proxies?: ReadonlyArray<string> | undefined
  /** How many proxies every request passes through. Unless `proxies` lists some, they may have any address. */
  readonly proxyHops?: number | undefined
  /** The header in which the proxy names the client, such as `X-Real-IP`. It takes precedence over `proxyHops`. */
  readonly proxyHeader?: string | undefined
  /**
   * How long a stopping node keeps serving while `/serving` fails, so that a load balancer can notice.
   * @default 2000 if `/serving` was requested in the last minute, otherwise 0
   */
  readonly stopDelayMs?: number | undefined
  /**
   * A secret of at least 16 characters, sent as `Authorization: Bearer …`. The status, the metrics and
   * administrative actions require it or the owner's key.
   */
  readonly operatorToken?: string | undefined
  /**
   * A secret of at least 16 characters that turns on the routes under `/api/backend`, which read and change every room.
   * It must differ from all other secrets.
   */
  readonly backendToken?: string | undefined
  /**
   * The players' key for the page, as 32 hexadecimal digits. Set it when several servers share one address.
   * @default a random key, which `dataDir` keeps, or the player key of a private cluster
   */
  readonly key?: string | undefined
  /**
   * Quotas per IP address. `screens` are client connections.
   * @default 16 clients, 8 seats, 4 rooms and 16 idle connections
   */
  readonly perAddress?: Partial<PerAddress> | undefined
  /**
   * The maximum number of clients from other machines.
   * @default 256, or 4,096 for a server
   */
  readonly screensMax?: number | undefined
  /**
   * The maximum number of rooms.
   * @default 256, or 1,024 for a server
   */
  readonly roomsMax?: number | undefined
  /**
   * Whether this node takes over from a host with a lower id.
   * @default true
   */
  readonly preempt?: boolean | undefined
  /**
   * Whether to run the bully algorithm as the textbook describes it, without a head start for the highest node. Every
   * failover then takes 100 ms longer. It has no effect with Raft.
   * @default false
   */
  readonly textbook?: boolean | undefined
  /**
   * Whether a host needs a majority of the previous epoch's members. It must be the same on all nodes.
   * @default false
   */
  readonly quorum?: boolean | undefined
  /**
   * The election algorithm, which must be the same on all nodes. `raft` implies `quorum` and disables `preempt`.
   * Committed games always use Raft.
   * @default "bully"
   */
  readonly election?: Engine.ElectionBy | undefined
  /**
   * Whether to warm up the failover code shortly after the start, so that the first failover is as fast as later ones.
   * The warm-up runs the game on an in-memory cluster and then forces a garbage collection in the whole process.
   * `hostless play` and `serve` enable it, unless `GAME_WARM_UP=0`.
   * @default false
   */
  readonly rehearse?: boolean | undefined
  /**
   * Whether to keep a trace of the last 30 s for the page and `hostless trace`. It uses 1 MB.
   * @default true
   */
  readonly trace?: boolean | undefined
  /**
   * Overrides timeouts such as `suspectAfterMs`. Use the same values on all nodes.
   * @default the values in `ClusterConfig.defaults`
   */
  readonly timeouts?: Partial<Timeouts> | undefined
  /** The path of the game's scene module, which draws it on the page (see `hostless/scene`). */
  readonly scene?: string | undefined
  /** The directory of a built app, which is served in place of the built-in page (see `hostless/client`). */
  readonly app?: string | undefined
  /** Other origins whose pages may connect, such as `https://game.example`, or `*` for all. They still need the key. */
  readonly allowOrigins?: ReadonlyArray<string> | undefined
  /**
   * Other sites that may show the page in a frame, such as `https://portal.example` or `https://*.portal.example`.
   * @default none
   */
  readonly allowEmbed?: ReadonlyArray<string> | undefined
}

/** A new node waits this long before taking over, so that its warm-up and garbage collection have finished. */
const preemptAfterMs = 3_000

/** Whether Raft elects the host. It always does for committed games, whose rooms are in the Raft log. */
const byRaft = ({ election, game }: Options): boolean => election === "raft" || game.ordering === "committed"

type EngineServices = Extract<
  Layer.Layer.Success<typeof Engine.layer>,
  Layer.Layer.Success<ReturnType<typeof EngineCommitted.layer>>
>

const journalOf = ({ dataDir, game, journal }: Options) =>
  dataDir === undefined || game.ordering === "committed"
    ? Layer.succeed(Journal, noJournal)
    : Layer.merge(
      JournalFiles.layer({ ...journal, directory: JournalFiles.within(dataDir) }),
      // A committed game may have used this directory before.
      Layer.scopedDiscard(
        AsideRetention.retain(join(expandHome(dataDir), "raft"), journal?.keep ?? usualKeep)
      )
    )

/** Raft storage. For a committed game the log holds the whole game; for other games it only holds the membership. */
const groupOf = ({ dataDir, game, journal }: Options) =>
  dataDir === undefined
    ? RaftGroupStorageMemory.layer
    : RaftGroupStorageKept.layer({
      directory: join(dataDir, game.ordering === "committed" ? "raft" : "election"),
      keep: journal?.keep
    })

/** Imported lazily, because only a backup reads these logs. */
const setAsideOf = ({ dataDir, game }: Options): Layer.Layer<never> =>
  dataDir === undefined ? Layer.empty : Layer.succeed(
    LogsSetAside,
    Effect.flatMap(
      Effect.promise(() => import("../peer/committed/StoredRooms.ts")),
      ({ setAside }) => setAside(join(expandHome(dataDir), "raft"), game)
    )
  )

const engineOf = (
  options: Options
): Layer.Layer<EngineServices, RaftStorageError, Layer.Layer.Context<typeof Engine.layer>> => {
  const { dataDir, game, quorum } = options
  if (game.ordering === "committed") {
    return EngineCommitted.layer(EngineCommitted.forPlayers).pipe(
      Layer.provide([groupOf(options), setAsideOf(options)])
    )
  }
  const hasMajority = byRaft(options) || quorum === true
  const mark = dataDir === undefined
    ? Layer.empty
    : (hasMajority ? MajorityMark.set : MajorityMark.refuse)(join(dataDir, "election"))
  if (!hasMajority) return Layer.provide(Engine.layer, mark)
  const group = Layer.provide(groupOf(options), mark)
  return byRaft(options) ? Layer.provide(Engine.raftLayer, group) : Layer.provide(Engine.layer, group)
}

/** Only games that tick need the warm-up, because a failover stalls their ticks. */
const rehearsalOf = ({ game, rehearse = false }: Options) =>
  !rehearse || game.ordering === "committed" ? Layer.empty : Rehearsal.layer

const membersOf = ({ dataDir }: Options) => dataDir === undefined ? Layer.empty : MembersFile.layer(dataDir)

/** A node that plays with tabs follows their rules for who may continue. */
const pairingOf = (options: Options): Layer.Layer<never> =>
  options.cluster === tabSettings.cluster && options.invitation !== undefined && !byRaft(options) &&
    options.quorum !== true
    ? PairFile.layer(options.dataDir)
    : Layer.empty

/** A server never plays unsaved, and a player's node only if it has not asked otherwise. */
const diskHealthOf = ({ dataDir, journal }: Options, isServer: boolean): Layer.Layer<never> =>
  dataDir !== undefined && (isServer || journal?.sync === "actions" || journal?.sync === "ack")
    ? DiskHealth.layer
    : Layer.empty

/** The node's identity, configuration, game and journal. */
const selfOf = (options: Options, capacity = ofPlayer) =>
  Layer.provideMerge(
    Layer.provideMerge(
      SleepDiskFiles.layer({ dataDir: options.dataDir, isServer: capacity === ofServer, keep: options.journal?.keep }),
      journalOf(options)
    ),
    Layer.mergeAll(
      ClusterConfig.layer({
        preemptAfterMs,
        ...options.timeouts,
        invitation: options.invitation,
        guest: options.guest,
        membership: capacity === ofServer && options.dataDir !== undefined ? "deliberate" : "automatic",
        isInternet: options.webrtc !== undefined,
        cluster: options.cluster ?? ClusterConfig.defaults.cluster,
        preempt: !byRaft(options) && (options.preempt ?? ClusterConfig.defaults.preempt),
        undoVersion: options.undoVersion,
        textbook: options.textbook ?? false,
        election: byRaft(options) ? "raft" : "bully",
        quorum: byRaft(options) || (options.quorum ?? ClusterConfig.defaults.quorum)
      }),
      CurrentGame.layer(options.game),
      limitsOf(options, capacity),
      RuleTimeouts.layer,
      Layer.succeed(Deployment, { hasOperator: capacity === ofServer, isStored: options.dataDir !== undefined }),
      // Each node in a process needs its own supervisor.
      Layer.fresh(Supervisor.layer),
      options.dataDir === undefined
        ? NodeIdentityFresh.layer({ name: options.name })
        : NodeIdentityKept.layer({ directory: options.dataDir, name: options.name })
    ).pipe(Layer.provideMerge(diskHealthOf(options, capacity === ofServer)))
  )

/** Only a dev server gives its nodes a database for the players. */
const playersOf = ({ game }: HeadlessOptions) =>
  PlayersStored.layer(game, "dev", (need) =>
    new StartError({
      detail:
        `${need} cannot work in a peer cluster, which has no storage for players. Run "hostless serve" with its ` +
        "embedded storage, or with PostgreSQL."
    }))

const pageOf = (options: Options) => PageServerHttp.layer({ ...options, port: options.httpPort })

/**
 * Everything except the node's identity and its thin client port. `gateways` is the web gateway, plus the UDP one for a
 * server.
 */
const nodeOf = <A, R>(options: Options, gateways: Layer.Layer<A, never, R>, servesClients: boolean) =>
  Shutdown.layer.pipe(
    Layer.merge(rehearsalOf(options)),
    Layer.provideMerge(gateways),
    Layer.provideMerge(SessionsServed.layer),
    Layer.provideMerge(GameClientReplay.layer),
    Layer.provide(options.trace === false ? Layer.empty : Layer.fresh(TraceKept.layer)),
    Layer.provideMerge(RoomsOverPort.layer),
    Layer.provideMerge(engineOf(options)),
    Layer.provideMerge(NodeTransport.layer(options, servesClients)),
    // Read before the links start, so that a removed node cannot link meanwhile.
    Layer.provide([membersOf(options), pairingOf(options)]),
    Layer.provide(options.trace === false ? Layer.succeed(MessageTap, null) : Layer.empty),
    Layer.provide(Layer.fresh(TraceKept.tap)),
    Layer.provide(playersOf(options)),
    Layer.provideMerge(pageOf(options)),
    Layer.provide(options.dataDir === undefined ? Layer.empty : PageStoreFile.layer(options.dataDir)),
    labelled
  )

/**
 * A complete node, from its links to its page. If it is the host when its scope closes, it hands over first. Each
 * error's `detail` says what to do.
 *
 * @example
 * ```ts
 * LanNode.layer({ game: MyGame, address: "0.0.0.0" }).pipe(Layer.launch, NodeRuntime.runMain)
 * ```
 */
export const layer = (options: Options) =>
  Layer.provideMerge(nodeOf(options, WebGatewayHttp.layer, false), selfOf(options))

/**
 * Like `layer`, with options read from Effect's `Config`.
 *
 * @example
 * ```ts
 * LanNode.layerOfConfig({ game: Config.succeed(MyGame), address: Config.string("ADDRESS") })
 * ```
 */
export const layerOfConfig = (config: Config.Config.Wrap<Options>) => layerConfig(layer, config)

/** A node without a page or HTTP server. Its players are bots or your own code, through `GameClient`. */
export const headlessLayer = (options: HeadlessOptions) =>
  rehearsalOf(options).pipe(
    Layer.provideMerge(RoomsOverPort.layer),
    Layer.provideMerge(engineOf(options)),
    Layer.provideMerge(NodeTransport.layer(options)),
    Layer.provide([membersOf(options), pairingOf(options), playersOf(options)]),
    Layer.provideMerge(selfOf(options))
  )

export type HeadlessOptions = Omit<
  Options,
  | "httpPort"
  | "backendToken"
  | "share"
  | "origin"
  | "originAliases"
  | "proxies"
  | "proxyHops"
  | "proxyHeader"
  | "stopDelayMs"
  | "scene"
  | "app"
  | "allowOrigins"
  | "allowEmbed"
  | "trace"
>

export interface ServerOptions extends Options {
  /**
   * The UDP port for thin clients, or 0 for any free port.
   * @default 50020, or any free port if that one is taken
   */
  readonly clientPort?: number | undefined
}

/**
 * A node that also serves thin clients over UDP, so that players need not run nodes themselves. With `dataDir` and a
 * majority, its membership is deliberate (see `ClusterSettings.membership`).
 */
export const serverLayer = (options: ServerOptions) =>
  nodeOf(options, Layer.merge(WebGatewayHttp.layer, ClientGatewayUdp.layer), true).pipe(
    Layer.provideMerge(ClientGatewayUdp.endpointLayer({ address: options.address, port: options.clientPort })),
    Layer.provideMerge(selfOf(options, ofServer))
  )
