/** A whole node on a LAN: what `hostless play` starts, for programs that play a game of their own. */
import { type Config, Layer } from "effect"
import { join } from "node:path"
import type { AnyGame } from "../../games/Game.ts"
import { AddressLimits, type PerAddress, usual } from "../../services/AddressLimits.ts"
import { Capacity, type NodeCapacity, ofPlayer, ofServer } from "../../services/Capacity.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Journal, noJournal } from "../../services/Journal.ts"
import { layerConfig } from "../../services/LayerConfig.ts"
import { labelled } from "../../services/NodeLabels.ts"
import { Organs } from "../../services/Organs.ts"
import type { RaftStorageError } from "../../services/RaftStorage.ts"
import { MessageTap } from "../../services/Tracing.ts"
import * as GameClientReplay from "../clients/GameClientReplay.ts"
import * as AtEnd from "../engine/AtEnd.ts"
import * as Engine from "../engine/Engine.ts"
import * as EngineCommitted from "../engine/EngineCommitted.ts"
import * as TraceKept from "../engine/TraceKept.ts"
import * as RaftGroupStorageKept from "../group/RaftGroupStorageKept.ts"
import * as RaftGroupStorageMemory from "../group/RaftGroupStorageMemory.ts"
import * as NodeIdentityFresh from "../identity/NodeIdentityFresh.ts"
import * as NodeIdentityKept from "../identity/NodeIdentityKept.ts"
import * as JournalFiles from "../journal/JournalFiles.ts"
import type * as JournalOver from "../journal/JournalOver.ts"
import * as ClientGatewayUdp from "../screens/ClientGatewayUdp.ts"
import * as PageServerHttp from "../screens/PageServerHttp.ts"
import * as ScreensServed from "../screens/ScreensServed.ts"
import * as WebGatewayHttp from "../screens/WebGatewayHttp.ts"
import * as NodeTransport from "./NodeTransport.ts"
import * as Rehearsal from "./Rehearsal.ts"

export interface Options extends NodeTransport.Options {
  readonly game: AnyGame
  /** What others call this node. Default: the machine's name. */
  readonly name?: string | undefined
  /** Nodes with the same cluster name and game play together. Default: `lan`. */
  readonly cluster?: string | undefined
  /** The page's port. Default: the first free one from 8080; 0: any. */
  readonly httpPort?: number | undefined
  /** Keeps the node's id and accepted reign, and its rooms: a journal, or a committed game's log. Default: all are new with each start. */
  readonly dataDir?: string | undefined
  /** How the journal in `dataDir` syncs, and how much it keeps. */
  readonly journal?: JournalOver.Options | undefined
  /** Whether other machines may open the page. Default: no. */
  readonly share?: boolean | undefined
  /** The page's address where a proxy stands before it, such as `https://game.example/pong/`. Default: there is none. */
  readonly origin?: string | undefined
  /**
   * Takes clients' addresses from the proxies before the page: those at this machine, and those at these addresses. Then nobody counts
   * as a person at this machine. Default: addresses are those of connections.
   */
  readonly proxies?: ReadonlyArray<string> | undefined
  /** How much one address may have at this node. Default: 16 screens, 8 seats, 4 rooms, 16 idle connections. */
  readonly perAddress?: Partial<PerAddress> | undefined
  /** The most screens of other machines, and the most rooms (`Capacity`). Default: 256 each; of a server 4,096 and 1,024. */
  readonly screensMax?: number | undefined
  readonly roomsMax?: number | undefined
  /** Whether this node takes over from a host with a lower id. Default: yes. */
  readonly preempt?: boolean | undefined
  /** Whether a host needs a majority of the last reign's members; the same for all nodes. Default: no. */
  readonly quorum?: boolean | undefined
  /**
   * How the host is elected, the same for all nodes; `raft` implies `quorum`, and that hosts stay. Default: `bully`; a
   * committed game is always played by Raft.
   */
  readonly election?: Engine.ElectionBy | undefined
  /**
   * Whether the node practises changes of host some time after its start, so that the first one takes no longer than the others.
   * It plays the game hidden in its memory for that, and frees memory in the whole process. Default: no; `hostless play` does.
   */
  readonly rehearse?: boolean | undefined
  /** Whether it keeps a trace of its last 30 s, for its page and `hostless trace`: 1 MB. Default: yes. */
  readonly trace?: boolean | undefined
  /** The file of the game's own scene module for the page (web/Scene). */
  readonly scene?: string | undefined
}

/** A node that takes over is to have rehearsed it, and to have tidied up after that. */
const preemptAfterMs = 3_000

/** Whether a Raft log says who hosts: always where it is the rooms' own log. */
const byRaft = ({ election, game }: Options): boolean => election === "raft" || game.ordering === "committed"

type EngineServices = Extract<
  Layer.Layer.Success<typeof Engine.layer>,
  Layer.Layer.Success<ReturnType<typeof EngineCommitted.layer>>
>

/**
 * How a committed game's log runs. The end of a leader's process is seen by its links, so patience with a silent one costs
 * little: it may only be held up by the page of whoever plays at its machine.
 */
const committedLog: EngineCommitted.Options = { raft: { tickMs: 30, snapshotEvery: 1_024 } }

const journalOf = ({ dataDir, game, journal }: Options) =>
  dataDir === undefined || game.ordering === "committed"
    ? Layer.succeed(Journal, noJournal)
    : JournalFiles.layer({ ...journal, directory: JournalFiles.within(dataDir) })

/** A committed game's log is all that there is of it. Of other games it says who may vote, and no more. */
const groupOf = ({ dataDir, game }: Options) =>
  dataDir === undefined
    ? RaftGroupStorageMemory.layer
    : RaftGroupStorageKept.layer({ directory: join(dataDir, game.ordering === "committed" ? "raft" : "election") })

const engineOf = (
  options: Options
): Layer.Layer<EngineServices, RaftStorageError, Layer.Layer.Context<typeof Engine.layer>> =>
  options.game.ordering === "committed"
    ? EngineCommitted.layer(committedLog).pipe(Layer.provide(groupOf(options)))
    : byRaft(options)
    ? Engine.raftLayer.pipe(Layer.provide(groupOf(options)))
    : Engine.layer

/** Of a change of host by which all of a game's ticks are held up. */
const rehearsalOf = ({ game, rehearse = false }: Options) =>
  !rehearse || game.ordering === "committed" ? Layer.empty : Rehearsal.layer

/** How much a node takes on; `capacity` where nothing is said. */
export const limitsOf = (options: Pick<Options, "perAddress" | "roomsMax" | "screensMax">, capacity: NodeCapacity) =>
  Layer.merge(
    Layer.succeed(AddressLimits, { ...usual, ...options.perAddress }),
    Layer.succeed(Capacity, {
      screens: options.screensMax ?? capacity.screens,
      rooms: options.roomsMax ?? capacity.rooms
    })
  )

/** Who the node is and what it plays. */
const selfOf = (options: Options, capacity = ofPlayer) =>
  Layer.provideMerge(
    journalOf(options),
    Layer.mergeAll(
      ClusterConfig.layer({
        preemptAfterMs,
        cluster: options.cluster ?? ClusterConfig.defaults.cluster,
        preempt: !byRaft(options) && (options.preempt ?? ClusterConfig.defaults.preempt),
        election: byRaft(options) ? "raft" : "bully",
        quorum: byRaft(options) || (options.quorum ?? ClusterConfig.defaults.quorum)
      }),
      CurrentGame.layer(options.game),
      limitsOf(options, capacity),
      // Two nodes in one program are two.
      Layer.fresh(Organs.layer),
      options.dataDir === undefined
        ? NodeIdentityFresh.layer({ name: options.name })
        : NodeIdentityKept.layer({ directory: options.dataDir, name: options.name })
    )
  )

const pageOf = ({ address, httpPort, origin, proxies, scene, share }: Options) =>
  PageServerHttp.layer({ port: httpPort, address, share, origin, proxies, scene })

/** All of a node but who it is, and where it takes thin clients, if it does: then its gateways are two. */
const nodeOf = <A, R>(options: Options, gateways: Layer.Layer<A, never, R>, servesClients: boolean) =>
  AtEnd.layer.pipe(
    Layer.merge(rehearsalOf(options)),
    Layer.provideMerge(gateways),
    Layer.provideMerge(ScreensServed.layer),
    Layer.provideMerge(GameClientReplay.layer),
    Layer.provide(options.trace === false ? Layer.empty : Layer.fresh(TraceKept.layer)),
    Layer.provideMerge(engineOf(options)),
    Layer.provideMerge(NodeTransport.layer(options, servesClients)),
    Layer.provide(options.trace === false ? Layer.succeed(MessageTap, null) : Layer.empty),
    Layer.provide(Layer.fresh(TraceKept.tap)),
    Layer.provideMerge(pageOf(options)),
    labelled
  )

/**
 * Everything that a node offers, from its links to its page. When its scope closes and it hosts, it hands over first. Its
 * errors say in `detail` what to do.
 */
export const layer = (options: Options) =>
  Layer.provideMerge(nodeOf(options, WebGatewayHttp.layer, false), selfOf(options))

/** The same, with options from Effect's `Config`: `{ game: Config.succeed(Taps), address: Config.string("ADDRESS") }`. */
export const layerOfConfig = (config: Config.Config.Wrap<Options>) => layerConfig(layer, config)

/** The same without a page: nothing listens for HTTP. Players are bots, thin clients of a server, or what your program makes of `GameClient`. */
export const headlessLayer = (options: HeadlessOptions) =>
  rehearsalOf(options).pipe(
    Layer.provideMerge(engineOf(options)),
    Layer.provideMerge(NodeTransport.layer(options)),
    Layer.provideMerge(selfOf(options))
  )

export type HeadlessOptions = Omit<Options, "httpPort" | "share" | "origin" | "proxies" | "scene" | "trace">

export interface ServerOptions extends Options {
  /** The UDP port that thin clients are taken on. Default: 50020, or any where that is taken; 0: any. */
  readonly clientPort?: number | undefined
}

/** The same, which takes thin clients too: players then need not be nodes. */
export const serverLayer = (options: ServerOptions) =>
  nodeOf(options, Layer.merge(WebGatewayHttp.layer, ClientGatewayUdp.layer), true).pipe(
    Layer.provideMerge(ClientGatewayUdp.endpointLayer({ address: options.address, port: options.clientPort })),
    Layer.provideMerge(selfOf(options, ofServer))
  )
