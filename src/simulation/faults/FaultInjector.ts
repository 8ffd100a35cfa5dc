/** Injects planned faults into a cluster at their scheduled times. */
import type { VirtualNetwork } from "../../layers/virtual/VirtualNetwork.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Standing } from "../../services/Election.ts"
import type { Cut } from "../Cables.ts"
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
import type { ScriptedFault } from "./Script.ts"

/** If the chosen task has not come up within this time, the process is killed anyway. */
const crashWithinMs = 2_000
/** How often, and at what interval, a fault is retried when its target is down. */
const triesMax = 20
const tryAgainMs = 200

/** A fault that waits for a node to follow a host fires after this time at the latest. */
const armedMsMax = 3_000

/** A copy that starts this long after its original is clearly the later one. */
const cloneAfterMs = 100

type Armed = PlannedFault & { readonly fault: { readonly kind: "clog-reign" } }

type Mistake = Extract<Fault, { readonly kind: "wiped-dir" | "copied-dir" | "restart" | "cloned-dir" }>
type Failure = Exclude<Fault, Mistake | Armed["fault"]>

const isMistake = (fault: Fault): fault is Mistake => mistakeKinds.includes(fault.kind)

export class FaultInjector {
  /** How often each kind took effect. */
  readonly fired = new Map<FaultKind, number>()
  /** Whether any fault so far could have made a live node unresponsive. */
  silenced = false
  private stopped = false
  /** Faults that wait for a node to follow a host. */
  private readonly armed: Array<Armed> = []
  /** Scripted faults that are due and wait for their condition. */
  private readonly conditional = new Map<PlannedFault, NonNullable<ScriptedFault["when"]>>()
  private readonly delays: Delays

  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly time: VirtualClock,
    private readonly disturbances: Disturbances,
    private readonly note: (words: string) => void,
    private readonly twins: Twins,
    chance: Chance
  ) {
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
      this.at(atMs, () => when === undefined ? this.happen(planned, triesMax) : this.conditional.set(planned, when))
    }
  }

  /** Injects the waiting faults whose conditions now hold. */
  checkConditions(standings: () => ReadonlyArray<Standing | null>): void {
    for (const [planned, when] of this.conditional) {
      if (!when(standings())) continue
      this.conditional.delete(planned)
      this.at(0, () => this.happen(planned, triesMax))
    }
  }

  private happen(planned: PlannedFault, tries: number): void {
    const { fault } = planned
    if (fault.kind === "clog-reign") return this.arm({ ...planned, fault })
    const { index } = planned
    if (isMistake(fault) ? this.mistake(fault, index) : this.begin(fault, index)) return this.fire(planned)
    // The target may restart soon.
    if (tries > 1) this.at(tryAgainMs, () => this.happen(planned, tries - 1))
  }

  private fire(planned: PlannedFault): void {
    this.note(describe(planned))
    const { kind } = planned.fault
    this.disturbances.happen(scopeOf(planned.fault))
    this.fired.set(kind, (this.fired.get(kind) ?? 0) + 1)
    if (silences(kind)) this.silenced = true
  }

  private arm(planned: Armed): void {
    this.armed.push(planned)
    // If no host changes, clog some link anyway.
    this.at(armedMsMax, () => {
      if (!this.armed.includes(planned)) return
      const ids = this.cluster.nodes().map(({ peerId }) => peerId).sort()
      if (ids.length > 1) this.followed(ids[0]!, ids.at(-1)!)
    })
  }

  /** Called when a node starts to follow a host. */
  followed(follower: PeerId, host: PeerId): void {
    const planned = this.armed.shift()
    if (planned === undefined || this.stopped) return
    this.fire(planned)
    const { forMs } = planned.fault
    this.cluster.lan.network.clog(host, follower, forMs)
    this.until(scopeOf(planned.fault), forMs, () => {})
  }

  /** Ends all active faults and cancels the remaining ones. */
  stop(): void {
    this.note("all faults are over")
    this.stopped = true
    this.delays.active.clear()
    this.cluster.mend()
    this.disturbances.endAll()
  }

  /** Returns false if the fault had no effect. */
  private begin(fault: Failure, index: number): boolean {
    const { cluster } = this
    const scope = scopeOf(fault)
    switch (fault.kind) {
      case "crash": {
        const { downMs, slot, tasks, torn } = fault
        const back = () => this.later(scope, downMs, () => cluster.start(slot))
        const process = cluster.at(slot)
        if (!cluster.crashBefore(slot, tasks, torn, () => this.crashed(slot, back))) return false
        this.later(scope, crashWithinMs, () => {
          if (cluster.at(slot) === process && cluster.crash(slot, torn)) this.crashed(slot, back)
        })
        return true
      }
      case "quit":
        if (!cluster.leave(fault.slot)) return false
        this.later(scope, fault.downMs, () => cluster.start(fault.slot))
        return true
      case "storm":
        return this.storm(fault)
      case "blackout":
        return this.blackout(fault)

      case "lying-disk":
        if (!cluster.spoilDisk(fault.slot, fault.how)) return false
        this.later(scope, fault.downMs, () => cluster.start(fault.slot))
        return true
      case "pause":
        if (!cluster.pause(fault.slot)) return false
        this.until(scope, fault.forMs, () => cluster.resume(fault.slot))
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
        this.until(scope, forMs, () => {})
        return true
      }
      case "disk":
        if (!cluster.hangDisk(fault.slot)) return false
        this.until(scope, fault.forMs, () => cluster.releaseDisk(fault.slot))
        return true
      case "full-disk":
        if (!cluster.fillDisk(fault.slot)) return false
        this.until(scope, fault.forMs, () => cluster.emptyDisk(fault.slot))
        return true
      case "organ":
        if (!cluster.killOrgan(fault.slot, fault.which)) return false
        this.later(scope, fault.downMs, () => cluster.bringBack(fault.slot))
        return true
      case "lies": {
        const liar = cluster.at(fault.slot)
        if (liar === null) return false
        this.until(scope, fault.forMs, cluster.tellsLies(liar.peerId))
        return true
      }
      case "rules":
        cluster.rules.arm()
        return true
      case "readdress":
        return cluster.readdress(fault.slot)
      case "second-network":
        return this.secondNetwork(fault, index)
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
        return this.impair(fault, index)
    }
  }

  /** Applies a fault of the cables until its time is over. */
  private impair(fault: CableFault, index: number): boolean {
    const { cluster, cluster: { cables } } = this
    const scope = scopeOf(fault)
    switch (fault.kind) {
      case "partition":
      case "one-way":
      case "bridge":
      case "ring":
      case "sparse":
        cables.cut(index, cutBy(fault))
        break
      case "split":
        this.split(fault, index)
        break
      case "flapping": {
        const { forMs, periodMs, slot } = fault
        const flaps = Math.ceil(forMs / periodMs)
        for (let i = 0; i < flaps; i++) {
          this.later(scope, i * periodMs, () => cables.cut(index, (from, to) => from === slot || to === slot))
          this.later(scope, (i + 0.5) * periodMs, () => cables.mend(index))
        }
        break
      }
      case "latency":
        cables.disturb(index, { latencyMs: fault.latencyMs, jitterMs: fault.jitterMs })
        break
      case "loss":
      case "duplication":
      case "corruption":
        cables.disturb(index, { [fault.kind]: fault.share })
        break
      case "bandwidth":
        cables.disturb(index, { bytesPerSecond: fault.bytesPerSecond })
        break
      case "clog":
      case "stuck":
      case "blocked":
      case "narrow": {
        const from = cluster.at(fault.from)
        const to = cluster.at(fault.to)
        if (from === null || to === null || from === to) return false
        impairLink(cluster.lan.network, fault, from.peerId, to.peerId)
        const both = "both" in fault && fault.both
        if (both) impairLink(cluster.lan.network, fault, to.peerId, from.peerId)
        if (fault.kind === "narrow") {
          const isThere = (a: number, b: number): boolean => a === fault.from && b === fault.to
          cables.narrow(index, (a, b) => isThere(a, b) || (both && isThere(b, a)))
        }
        break
      }
    }
    this.until(scope, fault.forMs, () => cables.mend(index))
    return true
  }

  private split({ movers, movesMs, side }: Extract<Fault, { readonly kind: "split" }>, index: number): void {
    const { cables } = this.cluster
    let now = side
    cables.cut(index, between(now))
    movers.forEach((slot, i) =>
      this.later("cuts", movesMs[i] ?? 0, () => {
        if (!cables.has(index)) return
        this.note(`the machine in slot ${slot} changes sides`)
        now = now.includes(slot) ? now.filter((other) => other !== slot) : [...now, slot]
        cables.cut(index, between(now))
      })
    )
  }

  private delay(fault: Delay): boolean {
    this.delays.active.add(fault)
    this.at(fault.forMs, () => this.delays.active.delete(fault))
    this.until(scopeOf(fault), fault.forMs + fault.lateMs, () => {})
    return true
  }

  private mistake(fault: Mistake, index: number): boolean {
    switch (fault.kind) {
      case "wiped-dir":
        return this.wipe(fault)
      case "copied-dir":
        return this.copy(fault)
      case "cloned-dir":
        return this.clone(fault, index)
      case "restart":
        return this.restart(fault)
    }
  }

  private wipe({ downMs, othersLateMs, slot }: Extract<Fault, { readonly kind: "wiped-dir" }>): boolean {
    const { cluster } = this
    if (!cluster.wipe(slot)) return false
    this.twins.switchOff(slot)
    this.later("rest", downMs, () => cluster.start(slot))
    if (othersLateMs === null) return true
    const order = Array.from({ length: cluster.options.nodes }, (_, other) => other)
    this.blackout({ kind: "blackout", order, power: false, downMs: downMs + othersLateMs, apartMs: 0 })
    return true
  }

  private copy({ afterMs, isApart, slot }: Extract<Fault, { readonly kind: "copied-dir" }>): boolean {
    const disk = this.twins.copy(slot)
    if (disk !== null) this.later("twin", afterMs, () => this.twins.start(slot, disk, isApart))
    return disk !== null
  }

  private clone({ forMs, side, slot }: Extract<Fault, { readonly kind: "cloned-dir" }>, index: number): boolean {
    const { cluster, cluster: { cables } } = this
    const disk = cluster.twin?.isUp === true ? null : this.twins.copy(slot)
    if (disk === null) return false
    cluster.crash(slot, true)
    const order = Array.from({ length: cluster.options.nodes }, (_, other) => other)
    this.blackout({ kind: "blackout", order, power: false, downMs: 2 * cloneAfterMs, apartMs: 0 })
    cables.cut(index, between(side), side[0])
    this.until("cuts", forMs, () => cables.mend(index))
    this.later("rest", cloneAfterMs, () => cluster.start(slot))
    this.later("twin", 2 * cloneAfterMs, () => this.twins.start(slot, disk, false))
    return true
  }

  private restart(fault: Extract<Fault, { readonly kind: "restart" }>): boolean {
    const { cluster } = this
    const isNode = (slot: number) => slot < cluster.options.nodes
    const stops = fault.stops.filter(isNode)
    const stop = (slot: number) => fault.crash ? cluster.crash(slot, true) : cluster.leave(slot)
    stops.forEach((slot, i) => this.later("rest", i * fault.stopApartMs, () => stop(slot)))
    const upMs = (stops.length - 1) * fault.stopApartMs + fault.downMs
    fault.starts.filter(isNode).forEach((slot, i) =>
      this.later("rest", upMs + i * fault.startApartMs, () => cluster.bringBack(slot))
    )
    return true
  }

  private secondNetwork(fault: Extract<Fault, { readonly kind: "second-network" }>, index: number): boolean {
    const { forMs, isOnly, slots } = fault
    const { cables } = this.cluster
    const many = this.cluster.inSecondNetwork(slots, true)
    if (isOnly) cables.cut(index, (from, to) => slots.includes(from) && slots.includes(to))
    this.until(scopeOf(fault), forMs, () => {
      cables.mend(index)
      this.cluster.inSecondNetwork(slots, false)
    })
    return many > 0
  }

  /** Thin clients keep running and observe the recovery. */
  private blackout({ apartMs, downMs, order, power }: Extract<Fault, { readonly kind: "blackout" }>): boolean {
    const { cluster } = this
    const struck = order.filter((slot) => slot < cluster.options.nodes && cluster.crash(slot, true, power))
    struck.forEach((slot, i) => this.later("rest", downMs + i * apartMs, () => cluster.start(slot)))
    return struck.length > 0
  }

  /** Stops the processes in quick succession and restarts them in reverse order. */
  private storm(fault: Extract<Fault, { readonly kind: "storm" }>): boolean {
    const { crash, downMs, slots, withinMs } = fault
    const scope = scopeOf(fault)
    const step = withinMs / slots.length
    const living = slots.filter((slot) => this.cluster.at(slot) !== null)
    living.forEach((slot, i) => {
      this.later(scope, i * step, () => {
        if (crash) this.cluster.crash(slot, true)
        else this.cluster.leave(slot)
      })
      this.later(scope, downMs + (living.length - i) * step, () => this.cluster.start(slot))
    })
    return living.length > 0
  }

  /** Lets the process run for `runMs` at a time, with pauses taken from `stopsMs` in a cycle. */
  private hold(slot: number, runMs: number, stopsMs: ReadonlyArray<number>, forMs: number): void {
    const { cluster } = this
    let atMs = 0
    for (let i = slot; atMs < forMs; i++) {
      const stopMs = stopsMs[i % stopsMs.length]!
      this.at(atMs, () => {
        if (cluster.pause(slot)) this.at(stopMs, () => cluster.resume(slot))
      })
      atMs += stopMs + runMs
    }
    this.until(slot, atMs, () => {})
  }

  private crashed(slot: number, back: () => void): void {
    this.note(`the process in slot ${slot} crashes`)
    this.disturbances.happen("rest")
    back()
  }

  /** Runs after `ms`, unless faults have been stopped by then. */
  private later(scope: Scope, ms: number, run: () => void): void {
    this.at(ms, () => {
      this.disturbances.happen(scope)
      run()
    })
  }

  /** Marks a fault as active and schedules its end. */
  private until(scope: Scope, ms: number, end: () => void): void {
    this.disturbances.begin(scope)
    this.at(ms, () => {
      this.disturbances.end(scope)
      end()
    })
  }

  private at(ms: number, run: () => void): void {
    this.time.at(this.time.elapsedNanos + ms * 1e6, () => {
      if (!this.stopped) run()
    })
  }
}

type LinkFault = Extract<PlannedFault["fault"], { readonly kind: "clog" | "stuck" | "blocked" | "narrow" }>

const impairLink = (network: VirtualNetwork, fault: LinkFault, from: PeerId, to: PeerId): void => {
  switch (fault.kind) {
    case "clog":
      return network.clog(from, to, fault.forMs)
    case "stuck":
      return network.stick(from, to, fault.forMs)
    case "blocked":
      return network.block(from, to, fault.forMs)
    case "narrow":
      return network.narrow(from, to, fault.passingBytes, fault.forMs)
  }
}

type CutFault = Extract<
  PlannedFault["fault"],
  { readonly kind: "partition" | "one-way" | "bridge" | "ring" | "sparse" }
>

type CableFault =
  | CutFault
  | LinkFault
  | Extract<
    Fault,
    { readonly kind: "split" | "flapping" | "latency" | "loss" | "duplication" | "corruption" | "bandwidth" }
  >

const between = (side: ReadonlyArray<number>): Cut => (from, to) => side.includes(from) !== side.includes(to)

const cutBy = (fault: CutFault): Cut => {
  if (fault.kind === "ring") {
    const { order } = fault
    return (from, to) => {
      const apart = Math.abs(order.indexOf(from) - order.indexOf(to))
      return apart !== 1 && apart !== order.length - 1
    }
  }
  if (fault.kind === "sparse") {
    const { pairs } = fault
    return (from, to) => !pairs.some((pair) => pair.includes(from) && pair.includes(to))
  }
  const side = new Set(fault.side)
  if (fault.kind === "one-way") return (from, to) => side.has(from) && !side.has(to)
  const bridge = fault.kind === "bridge" ? fault.bridge : null
  return (from, to) => from !== bridge && to !== bridge && side.has(from) !== side.has(to)
}
