/**
 * Combines the oracles of a run. They inspect every node whenever the scheduler is idle, and receive the nodes'
 * notices.
 */
import { isMissed } from "../../../core/replication/replica/Missed.ts"
import { invariants as roomInvariants } from "../../../core/room/Invariants.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { BotRecord } from "../../../layers/clients/BotsPlaying.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals, type Reign } from "../../../protocol/Reign.ts"
import type { Notice, ShownView } from "../../../services/clients/GameClient.ts"
import type { Standing } from "../../../services/Election.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import { SimulatedPlayer } from "../SimulatedPlayer.ts"
import type { SimulatedProcess } from "../SimulatedProcess.ts"
import { ActionOracle } from "./Actions.ts"
import { ClientOracle } from "./Clients.ts"
import { CommonPlayOracle } from "./CommonPlay.ts"
import { EffectOracle } from "./Effects.ts"
import { InputOracle } from "./Inputs.ts"
import { keyOf, type Known, mayDropTicks, shownOf, stateOf } from "./Known.ts"
import { LogOracle } from "./Logs.ts"
import { Memory } from "./Memory.ts"
import { OrderOracle } from "./Order.ts"
import { ReignOracle } from "./Reigns.ts"
import { RouteOracle } from "./Routes.ts"
import { Splits } from "./Splits.ts"
import { SurvivalOracle } from "./Survival.ts"
import { Syncs } from "./Syncs.ts"
import { ThinClientOracle } from "./ThinClients.ts"
import type { World } from "./World.ts"

/** Checks with deadlines of seconds run at this interval rather than after every message. */
const clocksEveryMs = 15

export class Oracles {
  readonly known = new Map<PeerId, Known>()
  readonly syncs = new Syncs()
  /** Whether an operator has forced a recovery. */
  hasRecovered = false
  readonly effects: EffectOracle
  readonly splits: Splits
  private readonly reigns: ReignOracle
  private readonly logs: LogOracle
  private readonly clients: ClientOracle
  private readonly inputs: InputOracle
  private readonly actions: ActionOracle
  private readonly thinClients: ThinClientOracle
  private readonly ways: RouteOracle
  private readonly order: OrderOracle
  private readonly survival: SurvivalOracle
  private readonly commonPlay: CommonPlayOracle
  private readonly memory: Memory
  /** Almost always one reign per epoch. */
  private readonly reignsByEpoch = new Map<number, Array<Reign>>()
  private clocksDueAtMs = 0

  constructor(
    private readonly world: Omit<World, "known" | "alive" | "memory" | "reignsOf" | "endedRooms" | "splits">,
    private readonly isImpersonating: () => boolean = () => false,
    /** Sees the states that the nodes reach. */
    private readonly onState: (state: RoomState) => void = () => {}
  ) {
    this.memory = new Memory(this.known, this.syncs, world)
    this.splits = new Splits({ ...world, alive: () => this.alive() })
    const all: World = {
      ...world,
      known: this.known,
      endedRooms: new Set(),
      alive: () => this.alive(),
      reignsOf: (epoch) => this.reignsByEpoch.get(epoch) ?? [],
      memory: this.memory,
      splits: this.splits
    }
    this.reigns = new ReignOracle(all)
    this.logs = new LogOracle(all)
    this.clients = new ClientOracle(all)
    this.inputs = new InputOracle(all)
    this.actions = new ActionOracle(all)
    this.effects = new EffectOracle(all)
    this.thinClients = new ThinClientOracle(all)
    this.ways = new RouteOracle(all)
    this.order = new OrderOracle(all)
    this.survival = new SurvivalOracle(all)
    this.commonPlay = new CommonPlayOracle(all)
  }

  started(node: SimulatedNode): void {
    const former = this.known.get(node.peerId)
    if (former && mayDropTicks(former.node, node)) {
      this.memory.droppedTicks(former.shownAtMs)
      this.commonPlay.forget()
    }
    this.known.set(node.peerId, {
      node,
      followed: new Set(),
      standing: null,
      reignedAtMs: this.world.nowMs(),
      state: null,
      wasEmpty: false,
      before: former === undefined ? null : { state: former.state, untilMs: this.world.nowMs() },
      shown: null,
      shownLine: null,
      shownAtMs: -Infinity,
      hostedAtMs: this.world.nowMs(),
      leavesSinceMs: null,
      orderedDeposed: 0,
      tasks: -1
    })
  }

  restored(node: SimulatedNode): void {
    if (this.splits.restored(node)) this.commonPlay.forget()
  }

  alive(): ReadonlyArray<Known> {
    return Array.from(this.known.values()).filter(({ node }) => node.isUp || node.state === "leaving")
  }

  stood(node: SimulatedNode, standing: Standing): void {
    const known = this.of(node)
    if (known === null) return
    this.reigns.stood(known, standing)
    const before = known.standing?.reign ?? null
    if (!equals(before, standing.reign)) known.reignedAtMs = this.world.nowMs()
    known.standing = standing
    if (standing.role !== "electing") known.hostedAtMs = this.world.nowMs()
    this.memory.stood(standing)
    const { reign } = standing
    if (reign === null) return
    // A process that is starting has only loaded its node's last reign from disk.
    if (standing.role !== "electing") known.followed.add(keyOf(reign))
    const same = this.reignsByEpoch.get(reign.epoch)
    if (same === undefined) this.reignsByEpoch.set(reign.epoch, [reign])
    else if (!same.some((other) => equals(other, reign))) same.push(reign)
  }

  /** A waiting node has accepted an operator's `hostless recover`. */
  recovered(): void {
    this.hasRecovered = true
    this.reigns.recovered()
  }

  noticed(process: SimulatedProcess, notice: Notice): void {
    if ("ended" in notice) return this.ended(process)
    if (!("lost" in notice)) return
    if (process instanceof SimulatedPlayer) return this.thinClients.setbacks.lost(process)
    const known = this.of(process)
    if (known !== null) this.clients.lost(known)
  }

  private ended(process: SimulatedProcess): void {
    this.inputs.ended(process)
    const known = this.of(process)
    if (process instanceof SimulatedPlayer) this.thinClients.setbacks.ended(process)
    else if (known !== null) this.clients.end(known)
  }

  showed(player: SimulatedPlayer, shown: ShownView): void {
    this.thinClients.showed(player, shown)
  }

  played(process: SimulatedProcess, bot: number, record: BotRecord): void {
    const known = this.of(process)
    if (known !== null || process instanceof SimulatedPlayer) this.inputs.played(process, known, bot, record)
    if (known !== null) this.order.played(known, `${process.name}-${bot}`, record)
  }

  unseated(process: SimulatedProcess, bot: number): void {
    this.inputs.unseated(process, bot)
  }

  /** Whether the player is asking for a new seat, after losing one or being refused. */
  isSeatless(player: string): boolean {
    return this.inputs.seatless.has(player)
  }

  /** Players with an unacknowledged input that was sent before this time. */
  unheard(beforeMs: number): ReadonlyArray<string> {
    return this.inputs.unheard(beforeMs)
  }

  look(): void {
    if (this.isImpersonating()) {
      this.memory.impersonated()
      this.commonPlay.forget()
    }
    for (const known of this.known.values()) {
      if (known.node.state === "leaving" || known.node.state === "ended") known.leavesSinceMs ??= this.world.nowMs()
      if (known.node.room !== null) this.lookAt(known)
      this.syncs.look(known.node, this.world.nowMs())
    }
    if (this.world.quorum) this.memory.look()
    if (this.world.nowMs() < this.clocksDueAtMs) return
    this.clocksDueAtMs = this.world.nowMs() + clocksEveryMs
    this.splits.look()
    if (!this.world.quorum) this.commonPlay.look()
    this.clients.look()
    // A committed room does not tick without inputs.
    if (!this.world.isCommitted) this.ways.look()
    // Rollbacks that were not reported to the client in time.
    for (const { setbacks } of [this.clients, this.thinClients]) {
      for (const overdue of setbacks.overdue()) this.world.fail("2", overdue)
    }
    if (!this.world.quorum) { for (const known of this.alive()) this.reigns.waits(known) }
  }

  private lookAt(known: Known): void {
    const { count } = known.node.process
    if (count === known.tasks) return
    known.tasks = count
    const state = stateOf(known.node)
    if (state !== null && state !== known.state) {
      // Disputes that its players found in earlier states.
      if (state.seats !== known.state?.seats && known.node.disputed > 0) {
        this.world.fail("3", `${known.node.name} found applied inputs that differ from those sent`)
      }
      this.onState(state)
      this.logs.applied(known, state)
      this.clients.applied(known, state)
      this.inputs.applied(known, state)
      this.actions.applied(known, state)
      this.order.applied(known, state)
      this.effects.applied(known, state)
      for (const what of roomInvariants(state)) this.world.fail("invariant", `${known.node.name}: room: ${what}`)
      if (this.world.isCommitted) this.effects.shown(state)
      known.state = state
    }
    known.wasEmpty = state === null
    // A node that is shutting down no longer reports its reign.
    const shown = known.node.isUp ? shownOf(known.node) : null
    if (shown === null || shown === known.shown) return
    this.effects.shown(shown)
    if (isMissed(shown, known.shown)) return
    this.clients.shown(known, shown)
    // A node and its copy can each complete a majority (see `Twins`). The loss that follows must still be reported.
    if (this.world.quorum && !this.isImpersonating()) this.survival.shown(known, shown)
    known.shown = shown
    known.shownLine = known.standing?.reign?.root ?? null
    known.shownAtMs = this.world.nowMs()
  }

  /** Returns null for a late event from a process that has since been replaced by a restart. */
  private of(process: SimulatedProcess): Known | null {
    const known = this.known.get(process.peerId)
    return known?.node === process ? known : null
  }
}
