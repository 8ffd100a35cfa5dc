/** A node of a simulated cluster: the real services on a virtual LAN, with bots as its players. */
import { Context, Effect, FiberId, Layer, Runtime, type Scope, Stream } from "effect"
import { longestOf } from "../../core/election/health/Path.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { twinCheck } from "../../layers/network/links/TwinCheck.ts"
import * as VirtualNode from "../../layers/node/virtual/VirtualNode.ts"
import * as HostPlacement from "../../layers/peer/engine/HostPlacement.ts"
import * as Shutdown from "../../layers/peer/engine/Shutdown.ts"
import { mainRoom, type PeerId } from "../../protocol/Ids.ts"
import { equals } from "../../protocol/Reign.ts"
import { type Client, GameClient } from "../../services/clients/GameClient.ts"
import { Election, type Standing } from "../../services/Election.ts"
import { GameServer } from "../../services/GameServer.ts"
import { EffectHandler, type EffectHandlerService } from "../../services/host/EffectHandler.ts"
import { Replica } from "../../services/host/Replica.ts"
import { RoomOrdering } from "../../services/host/RoomOrdering.ts"
import { FailureDetector } from "../../services/network/FailureDetector.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { Supervisor, type SupervisorService } from "../../services/node/Supervisor.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { Journal, type JournalService } from "../../services/storage/Journal.ts"
import type { SimulatedDisk } from "./SimulatedDisk.ts"
import { type ProcessObserver, type ProcessOptions, SimulatedProcess } from "./SimulatedProcess.ts"

export interface NodeObserver extends ProcessObserver {
  /** Called with each state that a server releases to its clients. */
  readonly served: (state: RoomState, node: SimulatedNode) => void
  /** Called once the node's layers are built and its journal is recovered. */
  readonly restored: (node: SimulatedNode, journal: JournalService) => void
  readonly stood: (node: SimulatedNode, standing: Standing) => void
  /** The node stops because another one has its id. Returns whether that is so. */
  readonly stopsAsTwin?: (node: SimulatedNode) => boolean
  /** The node has a new link, to a process of this name. */
  readonly linked?: (node: SimulatedNode, name: string) => void
}

/** A node's main room: the latest applied state, and the latest state shown to clients. */
interface MainRoom {
  readonly state: () => RoomState | null
  readonly shown: () => RoomState | null
  /** In a game that ticks, the states between the two. */
  readonly unshown?: () => ReadonlyArray<RoomState>
}

type Layers = Parameters<typeof VirtualNode.layerOf>[1]

export interface Options extends ProcessOptions, Layers {
  readonly observer: NodeObserver
  readonly disk: SimulatedDisk | null
  /** The number of bots that play at this node. */
  readonly bots: number
  /** Whether the node accepts thin clients. */
  readonly serves: boolean
  /** Whether it is on wide-area paths, where a host looks for a closer successor. */
  readonly isFar?: boolean
  /** For a committed game: options for its Raft group. */
  readonly log?: VirtualNode.Options["log"]
  /** Returns the node's handler of effects. */
  readonly handler?: ((node: () => SimulatedNode) => EffectHandlerService) | undefined
  /** Runs with the node's services before the bots start. */
  readonly beside?: Effect.Effect<unknown, never, VirtualNode.Services | Scope.Scope>
}

export class SimulatedNode extends SimulatedProcess {
  /** Null until the node's layers are built. */
  room: MainRoom | null = null
  /** Whether the node knows that it lost state which its previous process had. */
  forgot = (): boolean => false
  /** Whether it knew so when it started. A host then does not rely on its own log, even after adopting another. */
  hadForgotten = false
  /** Continues without the missing members if the node waits for them, as `hostless recover` does. False if not. */
  recover = (): boolean => false
  /** Whether it only stores the rooms, because its rules are not yet in force. */
  awaitsUpdate = (): boolean => false
  /** If the node hosts, offers that role to the follower selected by 0 ≤ `which` < 1. False if it has no follower. */
  handOver = (_which: number): boolean => false
  /** The main room's state when the node last made such an offer. */
  offeredAt: RoomState | null = null
  private supervisor: SupervisorService | null = null
  private client: Client | null = null
  private detector: FailureDetector["Type"] | null = null
  private links: PeerLinks["Type"] | null = null

  constructor(private readonly options: Options) {
    super(options)
  }

  get game(): AnyGame {
    return this.options.game
  }

  get disk(): SimulatedDisk | null {
    return this.options.disk
  }

  protected override get isDiskHung(): boolean {
    return this.disk?.isHung === true
  }

  /** Whether it is a guest without a game, which waits for a host however long that takes. */
  get awaitsGame(): boolean {
    return this.options.settings?.guest === true && (this.room?.state() ?? null) === null
  }

  /** How much longer than on a LAN it listens for a host after a start or a pause, in milliseconds. */
  get listensLongerMs(): number {
    return Math.max(0, (this.options.settings?.listenMs ?? 0) - ClusterConfig.defaults.listenMs)
  }

  protected override main() {
    const { game, lan, serves } = this.options
    const ticking: Effect.Effect<Context.Context<VirtualNode.Services>, never, Scope.Scope> = Effect.map(
      Layer.build(serves ? VirtualNode.serverLayerOf(lan, this.options) : VirtualNode.layerOf(lan, this.options)),
      (context) => {
        const { forgot, store } = Context.get(context, RoomOrdering)
        this.forgot = forgot
        this.hadForgotten = forgot()
        this.room = {
          state: () => store.get(mainRoom)?.state ?? null,
          shown: () => store.get(mainRoom)?.shown ?? null,
          unshown: () => (store.get(mainRoom) as { unshown?: ReadonlyArray<RoomState> } | undefined)?.unshown ?? []
        }
        this.options.observer.restored(this, Context.get(context, Journal))
        return context
      }
    )
    const committed: typeof ticking = Effect.tap(
      Layer.build(VirtualNode.committedLayerOf(lan, this.options)),
      (context) => this.follow(Context.get(context, Replica))
    )
    return Effect.gen(this, function*() {
      const built = game.ordering === "committed" ? committed : ticking
      const handler = this.options.handler?.(() => this)
      const context = yield* handler === undefined ? built : Effect.provideService(built, EffectHandler, handler)
      this.awaitsUpdate = () => Context.get(context, Replica).update?.().hasRules === false
      this.supervisor = Context.get(context, Supervisor)
      this.recover = () => Effect.runSync(Context.get(context, Election).recover)
      this.client = Context.get(context, GameClient)
      this.detector = Context.get(context, FailureDetector)
      this.links = Context.get(context, PeerLinks)
      if (serves) {
        yield* Context.get(context, Replica).follow(mainRoom, ({ state }) => this.options.observer.served(state, this))
      }
      this.handOver = yield* this.handingOver(Context.get(context, GameServer))
      this.runs()
      yield* Effect.provide(this.life(), context)
    })
  }

  private handingOver({ followers, handOver }: GameServer["Type"]) {
    return Effect.map(Effect.all([Effect.runtime(), Effect.scope]), ([runtime, scope]) => (which: number): boolean => {
      const heirs = this.state === "running" && this.process.isRunning ? Effect.runSync(followers) : []
      const heir = heirs[Math.floor(which * heirs.length)]
      if (heir === undefined || handOver === undefined) return false
      const state = this.room!.state()
      const offer = Effect.map(handOver(heir), (isOffered) => {
        const now = this.room!.state()
        if (isOffered && equals(now?.reign ?? null, state?.reign ?? null)) this.offeredAt = now
      })
      Runtime.runFork(runtime, Effect.forkIn(offer, scope), { scheduler: this.process })
      return true
    })
  }

  /** How many inputs of its players or thin clients were applied differently than they were sent. */
  get disputed(): number {
    return this.client === null ? 0 : Effect.runSync(this.client.disputed)
  }

  /** The nodes, possibly including this one, that it considers too slow to host. */
  get slow(): ReadonlyArray<PeerId> {
    return this.detector === null ? [] : Effect.runSync(this.detector.tooSlow)
  }

  /** The largest allowance that it has measured for the path to a live peer. */
  get allowanceMs(): number {
    return this.detector === null ? 0 : longestOf(Effect.runSync(this.detector.health))
  }

  /** How it reaches each peer that it does not suspect. */
  get healthyLinks(): ReadonlyMap<PeerId, "direct" | "relayed"> {
    if (this.detector === null || this.links === null) return new Map()
    const [health, peers] = Effect.runSync(Effect.all([this.detector.health, this.links.peers]))
    const healthy = peers.filter(({ peerId }) => health.get(peerId)?.state === "up")
    return new Map(healthy.map((peer) => [peer.peerId, peer.via.length === 0 ? "direct" : "relayed"]))
  }

  /** Whether it waits because it assumes that its own network has failed. */
  get isCutOff(): boolean {
    return this.options.isFar === true && Effect.runSync(this.detector?.cutOffMs ?? Effect.succeed(0)) > 0
  }

  /** Interrupts one supervised fiber, selected by 0 ≤ `which` < 1. Returns false if there is none yet. */
  killFiber(which: number): boolean {
    const living = Array.from(this.supervisor?.living ?? [])
    const supervised = living[Math.floor(which * living.length)]
    if (supervised === undefined) return false
    this.mayEnd = this.isDoomed = true
    supervised.unsafeInterruptAsFork(FiberId.none)
    return true
  }

  /**
   * In a committed room, every committed state is shown. A restarted node replays its log at once, so the states are
   * followed only after the notices have a subscriber too.
   */
  private follow({ follow, now }: Replica["Type"]) {
    let newest: RoomState | null = null
    this.room = { state: () => now(mainRoom), shown: () => newest }
    return Effect.forkScoped(Effect.delay(follow(mainRoom, ({ state }) => newest = state), 1))
  }

  private life() {
    const { bots, observer } = this.options
    return Effect.gen(this, function*() {
      yield* (yield* Election).watch((standing) => Effect.sync(() => observer.stood(this, standing)))
      yield* (yield* PeerLinks).watch((change) =>
        Effect.sync(() => change._tag === "up" && observer.linked?.(this, change.peer.name))
      )
      if (this.options.isFar === true) yield* HostPlacement.run
      if (this.options.beside !== undefined) yield* this.options.beside
      const { notices } = yield* GameClient
      yield* Effect.forkScoped(
        Stream.runForEach(notices, (notice) => Effect.sync(() => observer.noticed(this, notice)))
      )
      // The players leave before the node hands over.
      yield* Effect.scoped(Effect.gen(this, function*() {
        for (let number = 0; number < bots; number++) yield* Effect.forkScoped(this.play(number))
        yield* Effect.raceFirst(
          this.asksToLeave,
          Effect.catchAll(
            (yield* Supervisor).failure,
            ({ detail, fiber }) =>
              Effect.sync(() =>
                fiber === twinCheck && observer.stopsAsTwin?.(this) ? this.leave() : this.breaks(detail)
              )
          )
        )
      }))
      yield* Shutdown.handOver
    })
  }
}
