/** The machines of a run, their processes, and the operations that faults perform on them. */
import type { RoomState } from "../../core/room/Room.ts"
import { listenMsAfter } from "../../core/tab/Settings.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { VirtualLan } from "../../layers/node/virtual/VirtualLan.ts"
import type { ClusterSettings } from "../../services/node/ClusterConfig.ts"
import { Cables } from "./Cables.ts"
import { FaultyRules } from "./faults/FaultyRules.ts"
import { Liars } from "./faults/Lies.ts"
import { areConnected } from "./Paths.ts"
import { type ClusterObserver, type ClusterOptions, letterOf, type Machine, ProcessFactory } from "./ProcessFactory.ts"
import type { SimulatedDisk } from "./SimulatedDisk.ts"
import { type NodeObserver, SimulatedNode } from "./SimulatedNode.ts"
import { SimulatedPlayer } from "./SimulatedPlayer.ts"
import type { SimulatedProcess } from "./SimulatedProcess.ts"
import type { Chance } from "./time/Chance.ts"
import { MachineClock, type VirtualClock } from "./time/VirtualClock.ts"
import type { VirtualScheduler } from "./time/VirtualScheduler.ts"

interface Slot extends Machine {
  process: SimulatedProcess | null
  /** Whether the machine is out of the cluster, so that nothing starts on it. */
  isVacant: boolean
  /** How many faults are pausing the process, and since when. */
  pauses: number
  pausedAtMs: number
}

/** How often to poll a process that is shutting down, in virtual milliseconds. */
const lookAgainMs = 10

export class SimulatedCluster {
  readonly cables: Cables
  private readonly slots: ReadonlyArray<Slot>
  /** Makes the game's rules throw on demand. */
  readonly rules = new FaultyRules()
  readonly liars: Liars
  private readonly factory: ProcessFactory
  /** Processes that stopped by themselves or on request. The liveness check looks for leaked fibers in them. */
  readonly ended: Array<SimulatedProcess> = []
  /** The last node that was started from a copied directory, on an extra machine beside the original's. */
  twin: SimulatedNode | null = null
  /** Whether any node has lost its data directory. */
  hasWiped = false
  hasSteppedClock = false

  constructor(
    readonly lan: VirtualLan,
    private readonly time: VirtualClock,
    scheduler: VirtualScheduler,
    chance: Chance,
    private readonly observer: ClusterObserver,
    readonly options: ClusterOptions
  ) {
    this.factory = new ProcessFactory(lan, scheduler, chance, observer, options)
    this.liars = new Liars(lan.network, chance)
    const game = this.faulty(options.game)
    this.slots = Array.from({ length: options.nodes + options.players }, (_, index) => ({
      index,
      clock: new MachineClock(time, options.driftPpm[index] ?? 0),
      disk: null,
      process: null,
      starts: 0,
      game,
      isVacant: false,
      pauses: 0,
      pausedAtMs: 0
    }))
    this.cables = new Cables(
      lan.network,
      options.base,
      this.slots.length,
      () => time.elapsedMs,
      () =>
        [...this.slots.map(({ process }) => process), this.twin].flatMap((process) =>
          process === null ? [] : [{ slot: process.slot, peerId: process.peerId, isCopy: process === this.twin }]
        ),
      options.paths
    )
  }

  private faulty(game: AnyGame): AnyGame {
    return this.options.mayThrow ? this.rules.of(game) : game
  }

  /** The version that the run ends with. */
  get game(): AnyGame {
    return this.options.upgrade ?? this.options.game
  }

  /** The number of machines. */
  get size(): number {
    return this.slots.length
  }

  /** The maximum number of players in a room. */
  seatsMax(options: RoomState["options"]): number {
    const { match, seats } = this.game
    return match?.players(options).max ?? seats.max
  }

  /** Each machine's latest node, even if it has stopped. */
  latestNodes(): ReadonlyArray<SimulatedNode> {
    return this.slots.flatMap(({ process }) => process instanceof SimulatedNode ? [process] : [])
  }

  /** Nodes that are starting or running. */
  nodes(): ReadonlyArray<SimulatedNode> {
    return this.latestNodes().filter(({ isUp }) => isUp)
  }

  /** Whether some of the nodes can only reach each other through a node that is down. */
  get isSplit(): boolean {
    const { paths } = this.options
    return paths !== undefined && !areConnected(paths, this.nodes().map(({ slot }) => slot))
  }

  /** The live processes that have players: all nodes in a mesh, otherwise the thin clients. */
  playing(): ReadonlyArray<SimulatedProcess> {
    if (this.options.players === 0) return this.nodes()
    return this.slots.flatMap(({ process }) => process instanceof SimulatedPlayer && process.isUp ? [process] : [])
  }

  /** For each machine without a live process, the name of its last process. */
  missing(): ReadonlyArray<string> {
    return this.slots.flatMap(({ index, process }) => process?.isUp === true ? [] : [process?.name ?? letterOf(index)])
  }

  /** The process that is starting or running in a slot. */
  at(slot: number): SimulatedProcess | null {
    const process = this.slots[slot]?.process ?? null
    return process !== null && process.isUp ? process : null
  }

  /** Starts a process, unless the slot already has one or is vacant. */
  start(index: number): void {
    const slot = this.slots[index]!
    if (slot.isVacant || hasProcess(slot)) return
    // The players of an upgraded process return under the same names.
    if (slot.process?.keepsSeats !== true) slot.starts++
    slot.process = index < this.options.nodes ? this.factory.node(slot, this.arrival()) : this.factory.player(slot)
    slot.pauses = 0
    slot.process.mayEnd = slot.disk?.isFull === true
    this.observer.started(slot.process)
    this.cables.reconcile()
    slot.process.start()
  }

  /**
   * On wide-area paths, nodes start as tabs and `play --join` do. The first founds the game at once, and the others are
   * guests. Only if no running node has the game does a later one found it again, after listening for seconds.
   */
  private arrival(): Partial<ClusterSettings> {
    if (this.options.paths === undefined) return {}
    const isFirst = this.slots.every((slot) => slot.index >= this.options.nodes || slot.process === null)
    const guest = this.nodes().some((node) => !node.awaitsGame)
    return { guest, listenMs: isFirst ? listenMsAfter.never : listenMsAfter.last }
  }

  /** Starts a node without players from a copy of a slot's disk. Partitions treat its machine like that slot. */
  startTwin(index: number, disk: SimulatedDisk, observer: NodeObserver): SimulatedNode {
    this.twin = this.factory.twin(this.slots[index]!, disk, observer, this.arrival())
    this.cables.reconcile()
    this.twin.start()
    return this.twin
  }

  /** Kills the node and deletes its data directory, so that it restarts with a new id. False if it has none. */
  wipe(index: number): boolean {
    const slot = this.slots[index]!
    if (slot.disk === null || !this.crash(index, true)) return false
    slot.disk.isWiped = this.hasWiped = true
    slot.disk = null
    return true
  }

  /** Keeps a machine empty until `join` or the end of the faults. */
  vacate(index: number): void {
    this.slots[index]!.isVacant = true
  }

  /** Shuts a node down and keeps its machine empty. Returns false if there is none. */
  depart(index: number): boolean {
    if (!this.leave(index)) return false
    this.vacate(index)
    return true
  }

  /** Starts a node with a new id on a vacant machine. Returns false if the machine is still in use. */
  join(index: number): boolean {
    const slot = this.slots[index]!
    if (!slot.isVacant || hasProcess(slot)) return false
    if (slot.disk !== null) slot.disk.isWiped = this.hasWiped = true
    slot.disk = null
    slot.isVacant = false
    this.start(index)
    return true
  }

  /** Kills the process immediately. Returns false if there is none. */
  crash(index: number, torn: boolean, power = false): boolean {
    const process = this.at(index)
    process?.crash(torn)
    if (process !== null) this.slots[index]!.disk?.crash(power)
    return process !== null
  }

  /** Kills the node and corrupts its journal. Returns false if no node is running or it has no disk. */
  spoilDisk(index: number, how: "flipped" | "lost"): boolean {
    const { disk } = this.slots[index]!
    if (disk === null || !this.crash(index, true)) return false
    disk.spoil(how)
    return true
  }

  /** Kills the process just before its Nth task from now. */
  crashBefore(index: number, tasks: number, torn: boolean, then: () => void): boolean {
    const process = this.at(index)
    process?.process.crashBefore(tasks, () => {
      if (process.isUp && this.crash(index, torn)) then()
    })
    return process !== null
  }

  /** Installs the new version and stops the process, which must then be started again. False if there is none. */
  upgrade(index: number, isKilled: boolean): boolean {
    this.slots[index]!.game = this.faulty(this.game)
    const process = this.at(index)
    if (process !== null) process.keepsSeats = true
    return isKilled ? this.crash(index, true) : this.leave(index)
  }

  isStopping(index: number): boolean {
    return this.slots[index]!.process?.state === "leaving"
  }

  /** Shuts the process down gracefully. */
  leave(index: number): boolean {
    const process = this.at(index)
    if (process === null) return false
    this.ended.push(process)
    process.leave()
    return true
  }

  pause(index: number): boolean {
    const slot = this.slots[index]!
    const process = this.at(index)
    if (process === null) return false
    if (slot.pauses++ === 0) {
      slot.pausedAtMs = this.time.elapsedMs
      process.process.pause()
      this.lan.network.pause(process.peerId)
    }
    return true
  }

  resume(index: number): void {
    const slot = this.slots[index]!
    if (slot.pauses === 0) return
    if (--slot.pauses === 0) this.wake(slot)
  }

  /** Returns false if the machine has no disk. */
  hangDisk(index: number): boolean {
    const { disk } = this.slots[index]!
    disk?.hang()
    return disk !== null
  }

  releaseDisk(index: number): void {
    this.slots[index]!.disk?.release()
  }

  /** Returns false if the machine has no disk. While the disk is full, its node is allowed to stop by itself. */
  fillDisk(index: number): boolean {
    const { disk, process } = this.slots[index]!
    disk?.fill()
    if (disk !== null && process !== null) process.mayEnd = true
    return disk !== null
  }

  emptyDisk(index: number): void {
    this.slots[index]!.disk?.empty()
    this.bringBack(index)
  }

  /** Interrupts one of the node's supervised fibers. Returns false if there is none. */
  killFiber(index: number, which: number): boolean {
    const process = this.at(index)
    const killed = process instanceof SimulatedNode && process.killFiber(which)
    if (killed) this.ended.push(process)
    return killed
  }

  stepClock(index: number, ms: number): boolean {
    this.slots[index]!.clock.step(ms)
    this.hasSteppedClock = true
    return this.at(index) !== null
  }

  /** Changes the machine's addresses. Returns false if no process is running. */
  readdress(index: number): boolean {
    const process = this.at(index)
    return process !== null && this.lan.network.readdress(process.peerId)
  }

  /** Connects these machines to a second network, or disconnects them. Returns how many changed. */
  inSecondNetwork(slots: ReadonlyArray<number>, isIn: boolean): number {
    const living = slots.flatMap((slot) => this.at(slot)?.peerId ?? [])
    return living.filter((id) => this.lan.network.inSecondNetwork(id, isIn)).length
  }

  /** Ends all active faults and restarts every process that is down. */
  mend(): void {
    this.inSecondNetwork(Array.from({ length: this.size }, (_, slot) => slot), false)
    this.cables.mendAll()
    this.rules.disarm()
    this.liars.clear()
    for (const slot of this.slots) {
      if (slot.pauses > 0) {
        slot.pauses = 0
        this.wake(slot)
      }
      slot.isVacant = false
      slot.disk?.mend()
      slot.process?.process.spare()
      this.bringBack(slot.index)
    }
  }

  /** Starts a process as soon as the previous one has finished shutting down. */
  bringBack(index: number): void {
    const process = this.slots[index]!.process
    if (process?.state === "leaving" || (process?.isDoomed === true && process.isUp)) {
      this.time.at(this.time.elapsedNanos + lookAgainMs * 1e6, () => this.bringBack(index))
    } else this.start(index)
  }

  private wake({ pausedAtMs, process }: Slot): void {
    if (process === null) return
    const endedAtMs = this.time.elapsedMs
    process.lastStop = { endedAtMs, forMs: endedAtMs - pausedAtMs }
    process.process.resume()
    // A resumed process finishes its pending work before it reads its sockets.
    this.time.at(this.time.elapsedNanos + 1_000, () => this.lan.network.resume(process.peerId))
  }
}

const hasProcess = ({ process }: Slot): boolean =>
  process !== null && process.state !== "ended" && process.state !== "crashed"
