/** Injects planned faults into a cluster at their scheduled times. */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Standing } from "../../../services/Election.ts"
import type { SimulatedCluster } from "../SimulatedCluster.ts"
import type { Chance } from "../time/Chance.ts"
import type { VirtualClock } from "../time/VirtualClock.ts"
import type { Twins } from "../Twins.ts"
import { type Delay, Delays } from "./Delays.ts"
import type { Disturbances } from "./Disturbances.ts"
import {
  describe,
  type Fault,
  type FaultKind,
  mistakeKinds,
  type PlannedFault,
  type Scope,
  scopeOf,
  silences
} from "./Fault.ts"
import { FaultTimer } from "./FaultTimer.ts"
import { NetworkFaults } from "./NetworkFaults.ts"
import { type Mistake, Restarts } from "./Restarts.ts"
import type { ScriptedFault } from "./Script.ts"

/** How often, and at what interval, a fault is retried when its target is down. */
const triesMax = 20
const tryAgainMs = 200

/** A fault that waits for a node to follow a host fires after this time at the latest. */
const armedMsMax = 3_000

/** A stream waits longer with each retransmission, so it may stall for as long again as an outage lasted, up to this. */
const backsOffMsMax = 5_000

/** Even a fault without a duration, such as a new address, takes this long to show. */
const noticedMs = 100

const networkScopes: ReadonlySet<Scope> = new Set(["cuts", "holes", "cables"])

type Armed = PlannedFault & { readonly fault: { readonly kind: "clog-reign" } }

type Failure = Exclude<Fault, Mistake | Armed["fault"]>

const isMistake = (fault: Fault): fault is Mistake => mistakeKinds.includes(fault.kind)

export class FaultInjector {
  /** How often each kind took effect. */
  readonly fired = new Map<FaultKind, number>()
  /** Until when the faults so far can make a live node unresponsive. */
  silentUntilMs = -Infinity
  /** The latest time in which the network was faulty without a break. */
  private outage = { fromMs: 0, toMs: 0 }
  /** Faults that wait for a node to follow a host. */
  private readonly armed: Array<Armed> = []
  /** Scripted faults that are due and wait for their condition. */
  private readonly conditional = new Map<PlannedFault, NonNullable<ScriptedFault["when"]>>()
  private readonly timer: FaultTimer
  private readonly delays: Delays
  private readonly network: NetworkFaults
  private readonly restarts: Restarts

  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly time: VirtualClock,
    private readonly disturbances: Disturbances,
    private readonly note: (words: string) => void,
    private readonly twins: Twins,
    chance: Chance
  ) {
    this.timer = new FaultTimer(time, disturbances)
    this.network = new NetworkFaults(cluster, this.timer, note)
    this.restarts = new Restarts(cluster, this.timer, disturbances, note, twins)
    this.delays = new Delays(chance, () => time.elapsedMs)
  }

  /** Schedules the faults. Call this at the start of the run. */
  plan(faults: ReadonlyArray<PlannedFault & ScriptedFault>): void {
    const moves = [...faults].sort((a, b) => a.atMs - b.atMs).flatMap(({ fault }) =>
      fault.kind === "join" || fault.kind === "leave" ? [fault] : []
    )
    for (const move of moves) {
      if (move.kind === "join" && moves.find(({ slot }) => slot === move.slot) === move) this.cluster.vacate(move.slot)
    }
    if (faults.some(({ fault }) => fault.kind === "late" || fault.kind === "slow-snapshot")) {
      this.cluster.lan.network.lateMsOf = this.delays.lateMsOf
    }
    for (const planned of faults) {
      const { atMs, when } = planned
      this.timer.at(
        atMs,
        () => when === undefined ? this.happen(planned, triesMax) : this.conditional.set(planned, when)
      )
    }
  }

  /** Injects the waiting faults whose conditions now hold. */
  checkConditions(standings: () => ReadonlyArray<Standing | null>): void {
    for (const [planned, when] of this.conditional) {
      if (!when(standings())) continue
      this.conditional.delete(planned)
      this.timer.at(0, () => this.happen(planned, triesMax))
    }
  }

  private happen(planned: PlannedFault, tries: number): void {
    const { fault } = planned
    if (fault.kind === "clog-reign") return this.arm({ ...planned, fault })
    const { index } = planned
    if (isMistake(fault) ? this.restarts.mistake(fault, index) : this.begin(fault, index)) return this.fire(planned)
    // The target may restart soon.
    if (tries > 1) this.timer.at(tryAgainMs, () => this.happen(planned, tries - 1))
  }

  private fire(planned: PlannedFault): void {
    this.note(describe(planned))
    const { kind } = planned.fault
    this.disturbances.happen(scopeOf(planned.fault))
    this.fired.set(kind, (this.fired.get(kind) ?? 0) + 1)
    if (silences(kind)) this.silence(planned.fault)
  }

  private silence(fault: Fault): void {
    const nowMs = this.time.elapsedMs
    const endMs = nowMs + ("forMs" in fault ? fault.forMs : 0) + ("lateMs" in fault ? fault.lateMs : 0)
    this.silentUntilMs = Math.max(this.silentUntilMs, endMs + noticedMs)
    if (!networkScopes.has(scopeOf(fault))) return
    const fromMs = nowMs <= this.outageUntilMs ? this.outage.fromMs : nowMs
    this.outage = { fromMs, toMs: Math.max(this.outage.toMs, endMs) }
    this.silentUntilMs = Math.max(this.silentUntilMs, this.outageUntilMs)
  }

  private get outageUntilMs(): number {
    const { fromMs, toMs } = this.outage
    return toMs + Math.min(toMs - fromMs, backsOffMsMax)
  }

  private arm(planned: Armed): void {
    this.armed.push(planned)
    // If no host changes, clog some link anyway.
    this.timer.at(armedMsMax, () => {
      if (!this.armed.includes(planned)) return
      const ids = this.cluster.nodes().map(({ peerId }) => peerId).sort()
      if (ids.length > 1) this.followed(ids[0]!, ids.at(-1)!)
    })
  }

  /** Called when a node starts to follow a host. */
  followed(follower: PeerId, host: PeerId): void {
    const planned = this.armed.shift()
    if (planned === undefined || this.timer.isStopped) return
    this.fire(planned)
    const { forMs } = planned.fault
    this.cluster.lan.network.clog(host, follower, forMs)
    this.timer.until(scopeOf(planned.fault), forMs, () => {})
  }

  /** Ends all active faults and cancels the remaining ones. */
  stop(): void {
    this.note("all faults are over")
    this.timer.isStopped = true
    this.silentUntilMs = Math.min(this.silentUntilMs, this.time.elapsedMs + backsOffMsMax)
    this.delays.active.clear()
    this.cluster.mend()
    this.disturbances.endAll()
  }

  /** Returns false if the fault had no effect. */
  private begin(fault: Failure, index: number): boolean {
    const { cluster } = this
    const scope = scopeOf(fault)
    switch (fault.kind) {
      case "crash":
        return this.restarts.crash(fault)
      case "quit":
        if (!cluster.leave(fault.slot)) return false
        this.timer.later(scope, fault.downMs, () => cluster.start(fault.slot))
        return true
      case "storm":
        return this.restarts.storm(fault)
      case "blackout":
        return this.restarts.blackout(fault)
      case "lying-disk":
        if (!cluster.spoilDisk(fault.slot, fault.how)) return false
        this.timer.later(scope, fault.downMs, () => cluster.start(fault.slot))
        return true
      case "pause":
        if (!cluster.pause(fault.slot)) return false
        this.timer.until(scope, fault.forMs, () => cluster.resume(fault.slot))
        return true
      case "slow":
        if (cluster.at(fault.slot) === null) return false
        this.hold(fault.slot, fault.runMs, [fault.stopMs], fault.forMs)
        return true
      case "starved": {
        // Only one at a time: a process paused by two overlapping cycles would never run.
        if (this.disturbances.lasts(scope)) return false
        const { forMs, runMs, slots, waitsMs } = fault
        for (const slot of slots) this.hold(slot, runMs, waitsMs, forMs)
        this.timer.until(scope, forMs, () => {})
        return true
      }
      case "disk":
        if (!cluster.hangDisk(fault.slot)) return false
        this.timer.until(scope, fault.forMs, () => cluster.releaseDisk(fault.slot))
        return true
      case "full-disk":
        if (!cluster.fillDisk(fault.slot)) return false
        this.timer.until(scope, fault.forMs, () => cluster.emptyDisk(fault.slot))
        return true
      case "failed-task":
        if (!cluster.killFiber(fault.slot, fault.which)) return false
        this.timer.later(scope, fault.downMs, () => cluster.bringBack(fault.slot))
        return true
      case "lies": {
        const liar = cluster.at(fault.slot)
        if (liar === null) return false
        this.timer.until(scope, fault.forMs, cluster.liars.add(liar.peerId))
        return true
      }
      case "rules":
        cluster.rules.arm()
        return true
      case "readdress":
        return cluster.readdress(fault.slot)
      case "second-network":
        return this.network.secondNetwork(fault, index)
      case "clock-step":
        return cluster.stepClock(fault.slot, fault.stepMs)
      case "clock-drift":
        // The clocks were created with their drift.
        return true
      case "join":
        if (!cluster.join(fault.slot)) return false
        this.twins.switchOff(fault.slot)
        return true
      case "leave":
        return cluster.depart(fault.slot)
      case "handover":
        return cluster.nodes().filter((node) => node.handOver(fault.which)).length > 0
      case "late":
      case "slow-snapshot":
        return this.delay(fault)
      default:
        return this.network.impair(fault, index)
    }
  }

  private delay(fault: Delay): boolean {
    this.delays.active.add(fault)
    this.timer.at(fault.forMs, () => this.delays.active.delete(fault))
    this.timer.until(scopeOf(fault), fault.forMs + fault.lateMs, () => {})
    return true
  }

  /** Lets the process run for `runMs` at a time, with pauses taken from `stopsMs` in a cycle. */
  private hold(slot: number, runMs: number, stopsMs: ReadonlyArray<number>, forMs: number): void {
    const { cluster } = this
    let atMs = 0
    for (let i = slot; atMs < forMs; i++) {
      const stopMs = stopsMs[i % stopsMs.length]!
      this.timer.at(atMs, () => {
        if (cluster.pause(slot)) this.timer.at(stopMs, () => cluster.resume(slot))
      })
      atMs += stopMs + runMs
    }
    this.timer.until(slot, atMs, () => {})
  }
}
