/**
 * A complete node on a virtual LAN, for tests and simulations. It runs the real code, except for sockets and pages. It
 * uses Effect's `Clock`, so a `TestClock` controls it.
 */
import { Effect, Exit, Layer, Scope } from "effect"
import type { AnyGame } from "../../../games/Game.ts"
import { PeerId } from "../../../protocol/Ids.ts"
import type { Reign } from "../../../protocol/Reign.ts"
import type { RaftGroupStorage } from "../../../services/consensus/RaftGroupStorage.ts"
import { GameServer } from "../../../services/GameServer.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import type { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig, type ClusterSettings } from "../../../services/node/ClusterConfig.ts"
import { Supervisor } from "../../../services/node/Supervisor.ts"
import { Journal, noJournal } from "../../../services/storage/Journal.ts"
import * as ClientGatewayUdp from "../../clients/sessions/ClientGatewayUdp.ts"
import * as SessionsServed from "../../clients/sessions/SessionsServed.ts"
import * as RaftGroupStorageMemory from "../../consensus/group/RaftGroupStorageMemory.ts"
import * as NodeIdentityFixed from "../../network/identity/NodeIdentityFixed.ts"
import * as MessageQueuesBounded from "../../network/queues/MessageQueuesBounded.ts"
import * as Engine from "../../peer/engine/Engine.ts"
import * as EngineCommitted from "../../peer/engine/EngineCommitted.ts"
import type { Disk } from "../../peer/journal/Disk.ts"
import * as SleepDisk from "../../peer/sleeping/SleepDisk.ts"
import * as VirtualClients from "./VirtualClients.ts"
import type { VirtualLan } from "./VirtualLan.ts"

type JournalLayer = Layer.Layer<Journal, never, ClusterConfig | CurrentGame>

export interface Options {
  /** The node's id. With bully elections, the live node with the highest id hosts. */
  readonly peerId: PeerId
  /**
   * The node's display name.
   * @default "node-" and the first digits of the id
   */
  readonly name?: string
  readonly game: AnyGame
  /** Overrides for `ClusterConfig.defaults`. */
  readonly settings?: Partial<ClusterSettings>
  /**
   * The election algorithm.
   * @default "bully"
   */
  readonly election?: Engine.ElectionBy
  /** The reign (epoch, host and members) that the node starts with, as if restored from disk. */
  readonly acceptedBefore?: Reign
  /**
   * For a game that ticks: the journal that stores the node's rooms. They are restored if `acceptedBefore` is also
   * given.
   * @default no journal
   */
  readonly journal?: JournalLayer | undefined
  /** The simulated disk that stores the node's Raft log, if it has one. Without it, the log is lost with the node. */
  readonly disk?: RaftGroupStorageMemory.GroupDisk | undefined
  /** For a committed game: options for its Raft group. */
  readonly log?: EngineCommitted.Options | undefined
}

/** The options common to all kinds of node. */
interface Basics {
  readonly identity: Layer.Layer<NodeIdentity>
  readonly game: AnyGame
  readonly settings?: Partial<ClusterSettings> | undefined
  readonly journal?: JournalLayer | undefined
  /** Where the rooms of a game with a `lifetime` sleep. Without it, they stay awake. */
  readonly sleeping?: Disk | undefined
}

/** The services that an engine requires. */
const baseLayerOf = (lan: VirtualLan, { game, identity, journal, settings, sleeping }: Basics) =>
  lan.links.pipe(
    Layer.provideMerge(lan.discovery),
    Layer.provideMerge(lan.heartbeats),
    Layer.provideMerge(MessageQueuesBounded.layer),
    // Never inherit the storage of a real node that is running this one.
    Layer.provideMerge(
      sleeping === undefined ? SleepDisk.none : Layer.orDie(SleepDisk.layer({ disk: sleeping, isStored: true }))
    ),
    Layer.provideMerge(journal ?? Layer.succeed(Journal, noJournal)),
    Layer.provideMerge(identity),
    Layer.provideMerge(ClusterConfig.layer(settings)),
    Layer.provideMerge(CurrentGame.layer(game)),
    // `provideMerge` would build a bare fresh layer twice, and the links would report to a supervisor of their own.
    Layer.provideMerge(Layer.suspend(() => Layer.fresh(Supervisor.layer)))
  )

/** A node that stores both its votes and its rooms stands for a durable server, unless its settings say otherwise. */
const storing = (groups: Layer.Layer<RaftGroupStorage>, basics: Basics): Basics => {
  const isDurable = groups !== RaftGroupStorageMemory.layer
    && (basics.journal !== undefined || basics.game.ordering === "committed")
  return { ...basics, settings: { membership: isDurable ? "deliberate" : "automatic", ...basics.settings } }
}

/**
 * A node with any identity layer. Build each node in its own scope, because layers are memoised within one build. With
 * `groups` and a `journal`, its membership is deliberate by default.
 */
export const layerOf = (
  lan: VirtualLan,
  { election = "bully", groups = RaftGroupStorageMemory.layer, ...basics }: Basics & {
    readonly election?: Engine.ElectionBy | undefined
    /**
     * The storage for the node's Raft group.
     * @default RaftGroupStorageMemory.layer
     */
    readonly groups?: Layer.Layer<RaftGroupStorage>
  }
) =>
  election === "raft"
    ? Engine.abrupt.raft.pipe(
      Layer.provide(groups),
      Layer.provideMerge(
        baseLayerOf(
          lan,
          storing(groups, { ...basics, settings: { ...basics.settings, election, quorum: true, preempt: false } })
        )
      )
    )
    : Engine.abrupt.bully.pipe(Layer.provide(groups), Layer.provideMerge(baseLayerOf(lan, storing(groups, basics))))

/** Like `layerOf`, for a committed game. Its log outlives the node only if `groups` stores it. */
export const committedLayerOf = (
  lan: VirtualLan,
  { groups = RaftGroupStorageMemory.layer, log, ...basics }:
    & Basics
    & Pick<Options, "log">
    & {
      readonly groups?: Layer.Layer<RaftGroupStorage> | undefined
    }
) =>
  EngineCommitted.abrupt(log).pipe(Layer.provideMerge(baseLayerOf(lan, storing(groups, basics))), Layer.provide(groups))

/** Like `layerOf`, for a node that also serves thin clients. */
export const serverLayerOf = (lan: VirtualLan, options: Parameters<typeof layerOf>[1]) =>
  ClientGatewayUdp.layer.pipe(
    Layer.provideMerge(SessionsServed.layer),
    Layer.provideMerge(layerOf(lan, options)),
    Layer.provide(VirtualClients.portLayer(lan)),
    Layer.provide(options.identity)
  )

/** The services of a virtual node whose game ticks. */
export type TickServices = Layer.Layer.Success<ReturnType<typeof layerOf>>

/** The services that every virtual node provides, whatever its game. */
export type Services = Extract<
  TickServices,
  Layer.Layer.Success<ReturnType<typeof committedLayerOf>>
>

/** A node with the given id. Build each one separately, as with `layerOf`. */
export const layer = (
  lan: VirtualLan,
  { acceptedBefore, disk, election, game, journal, log, name, peerId, settings: given }: Options
): Layer.Layer<Services> => {
  const settings: Options["settings"] = { membership: "automatic", ...given }
  const identity = NodeIdentityFixed.layer({
    peerId,
    ...(name === undefined ? {} : { name }),
    ...(acceptedBefore === undefined ? {} : { acceptedBefore })
  })
  return game.ordering === "committed"
    ? committedLayerOf(lan, { identity, game, settings, groups: disk && RaftGroupStorageMemory.layerOf(disk), log })
    : layerOf(lan, {
      identity,
      game,
      settings,
      election,
      journal,
      ...(disk && { groups: RaftGroupStorageMemory.layerOf(disk) })
    })
}

/** A running virtual node. */
export interface VirtualNode {
  readonly peerId: PeerId
  /** Runs an effect with this node's services. */
  readonly run: <A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.Effect<A, E, Exclude<R, Services>>
  /** Kills the node's process. Peers see their links reset at once, and nothing that it still does has any effect. */
  readonly kill: Effect.Effect<void>
  /** Stops the node gracefully. If it is the host, it hands over first. */
  readonly stop: Effect.Effect<void>
}

/** The node id for a rank from 0 to 999. A higher rank gives a higher id. */
export const peerIdOf = (rank: number): PeerId =>
  PeerId.make(`00000${String(rank).padStart(3, "0")}-0000-4000-8000-000000000000`)

/**
 * Starts a node with the id for `rank`. It is killed when the scope closes.
 *
 * @example
 * ```ts
 * const program = Effect.gen(function*() {
 *   const lan = yield* VirtualLan.make()
 *   const node = yield* VirtualNode.start(lan, { rank: 1, game: MyGame })
 *   return yield* node.run(Effect.flatMap(NodeStatus, ({ status }) => status))
 * }).pipe(Effect.scoped)
 * ```
 */
export const start = Effect.fnUntraced(function*(
  lan: VirtualLan,
  { rank, ...options }: Omit<Options, "peerId"> & { readonly rank: number }
): Effect.fn.Return<VirtualNode, never, Scope.Scope> {
  const peerId = peerIdOf(rank)
  const scope = yield* Scope.make()
  const close = Scope.close(scope, Exit.void)
  const kill = Effect.zipRight(lan.crash(peerId), close)
  yield* Effect.addFinalizer(() => kill)
  const context = yield* Layer.buildWithScope(layer(lan, { ...options, peerId }), scope)
  return {
    peerId,
    run: (effect) => Effect.provide(effect, context),
    kill,
    stop: Effect.zipRight(Effect.provide(Effect.flatMap(GameServer, (server) => server.retire), context), close)
  }
})
