/** The machines of a run, their processes, and the operations that faults perform on them. */
import { Layer } from "effect"
import type { RoomState } from "../core/Room.ts"
import { listenMsAfter } from "../core/tab/Settings.ts"
import type { AnyGame } from "../games/Game.ts"
import type { ElectionBy } from "../layers/engine/Engine.ts"
import * as RaftGroupStorageMemory from "../layers/group/RaftGroupStorageMemory.ts"
import * as NodeIdentityFixed from "../layers/identity/NodeIdentityFixed.ts"
import { MachineId, type VirtualLan } from "../layers/virtual/VirtualLan.ts"
import type { Conditions } from "../layers/virtual/VirtualNetwork.ts"
import { PeerId } from "../protocol/Ids.ts"
import { ClusterConfig, type ClusterSettings } from "../services/ClusterConfig.ts"
import { Cables } from "./Cables.ts"
import { FaultyRules } from "./faults/FaultyRules.ts"
import { lieIn } from "./faults/Lies.ts"
import { areConnected, type Paths } from "./Paths.ts"
import { SimulatedDisk } from "./SimulatedDisk.ts"
import { type NodeObserver, SimulatedNode } from "./SimulatedNode.ts"
import { type PlayerObserver, SimulatedPlayer } from "./SimulatedPlayer.ts"
import type { SimulatedProcess } from "./SimulatedProcess.ts"
import type { Chance } from "./time/Chance.ts"
import { MachineClock, type VirtualClock } from "./time/VirtualClock.ts"
import { VirtualProcess, type VirtualScheduler } from "./time/VirtualScheduler.ts"

export interface Options {
  readonly nodes: number
  /**
   * The number of thin clients, each on its own machine. With 0 the cluster is a mesh, and `bots` play at each node.
   */
  readonly players: number
  readonly game: AnyGame
  /** The version that each machine runs once it has been upgraded. */
  readonly upgrade?: AnyGame | undefined
  /** Whether a player may send an input that makes the rules throw. */
  readonly mayThrow: boolean
  readonly settings: Partial<ClusterSettings>
  readonly election: ElectionBy
  readonly bots: number
  /** Whether nodes keep their ids and accepted reigns across restarts. */
  readonly kept: boolean
  /** The journal's sync mode, or null if nodes have no journal. */
  readonly journal: "100ms" | "ack" | null
  readonly driftPpm: ReadonlyArray<number>
  readonly base: Conditions
  /** Wide-area paths on top of `base`. */
  readonly paths?: Paths | undefined
  readonly verbose: boolean
  /** The id of a node that keeps its id across restarts. Random by default. */
  readonly idOf?: (slot: number) => PeerId
  /** Whether random ids increase with the slot. */
  readonly ranked?: boolean
  readonly handler?: ConstructorParameters<typeof SimulatedNode>[0]["handler"]
  /** Adds to or replaces parts of a node. */
  readonly extras?: (slot: number) => Pick<ConstructorParameters<typeof SimulatedNode>[0], "beside" | "journal" | "log">
}

interface Slot {
  readonly index: number
  readonly clock: MachineClock
  disk: SimulatedDisk | null
  process: SimulatedProcess | null
  starts: number
  game: AnyGame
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
  private readonly liars = new Map<PeerId, number>()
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
    private readonly scheduler: VirtualScheduler,
    private readonly chance: Chance,
    private readonly observer: NodeObserver & PlayerObserver & {
      readonly started: (process: SimulatedProcess) => void
    },
    readonly options: Options
  ) {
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
    slot.process = index < this.options.nodes ? this.newNode(slot) : this.newPlayer(slot)
    slot.pauses = 0
    slot.process.mayEnd = slot.disk?.isFull === true
    this.observer.started(slot.process)
    this.cables.reconcile()
    slot.process.start()
  }

  private newNode(slot: Slot): SimulatedNode {
    const { bots, election, kept, players, settings } = this.options
    const name = `${letterOf(slot.index)}${slot.starts}`
    if (kept) {
      slot.disk ??= new SimulatedDisk(
        this.options.idOf?.(slot.index) ?? this.freshId(slot),
        this.chance.stream(`disk ${slot.index}`),
        this.options.journal
      )
    }
    const peerId = slot.disk?.peerId ?? this.freshId(slot)
    return new SimulatedNode({
      ...this.shell(slot, name, peerId),
      bots,
      serves: players > 0,
      isFar: this.options.paths !== undefined,
      settings: { ...settings, ...this.arrival() },
      election,
      identity: slot.disk?.identity(name) ?? NodeIdentityFixed.layer({ peerId, name }),
      disk: slot.disk,
      journal: slot.disk?.journal(),
      groups: slot.disk?.groups() ?? RaftGroupStorageMemory.layer,
      handler: this.options.handler,
      ...this.options.extras?.(slot.index)
    })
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
    const slot = this.slots[index]!
    const { election, settings } = this.options
    const [name, machine] = [`${letterOf(index)}${slot.starts}-copy`, this.freshId(slot)]
    this.twin = new SimulatedNode({
      ...this.shell(slot, name, machine),
      observer,
      bots: 0,
      serves: false,
      settings: { ...settings, ...this.arrival() },
      election,
      identity: Layer.merge(disk.identity(name), Layer.succeed(MachineId, machine)),
      disk,
      journal: disk.journal(),
      groups: disk.groups(),
      handler: this.options.handler
    })
    this.cables.reconcile()
    this.twin.start()
    return this.twin
  }

  /** Kills the node and deletes its data directory, so that it restarts with a new id. False if it has none. */
  wipe(index: number): boolean {
    const slot = this.slots[index]!
    if (slot.disk === null || !this.crash(index, true)) return false
    slot.disk.wasHarmed = this.hasWiped = true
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
    if (slot.disk !== null) slot.disk.wasHarmed = this.hasWiped = true
    slot.disk = null
    slot.isVacant = false
    this.start(index)
    return true
  }

  private newPlayer(slot: Slot): SimulatedPlayer {
    const { nodes, settings } = this.options
    const name = `P${slot.index - nodes + 1}.${slot.starts}`
    const cluster = settings.cluster ?? ClusterConfig.defaults.cluster
    const { invitation } = settings
    return new SimulatedPlayer({ ...this.shell(slot, name, this.freshId(slot)), cluster, invitation })
  }

  private shell({ clock, game, index }: Slot, name: string, peerId: PeerId) {
    return {
      slot: index,
      peerId,
      name,
      game,
      mayReturn: this.options.upgrade !== undefined,
      lan: this.lan,
      process: new VirtualProcess(this.scheduler),
      clock,
      // An upgraded process has the name of the one before it, but must not repeat its random numbers.
      chance: this.chance.stream(`node ${name}${game.version === this.options.game.version ? "" : " upgraded"}`),
      observer: this.observer,
      verbose: this.options.verbose
    }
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
  killOrgan(index: number, which: number): boolean {
    const process = this.at(index)
    const killed = process instanceof SimulatedNode && process.killOrgan(which)
    if (killed) this.ended.push(process)
    return killed
  }

  /** Makes a node send wrong numbers. Returns a function that ends the fault. */
  tellsLies(peerId: PeerId): () => void {
    const { network } = this.lan
    const chance = this.chance.stream(`lies of ${peerId}`)
    this.liars.set(peerId, (this.liars.get(peerId) ?? 0) + 1)
    network.tamper = (from, frame) => this.liars.has(from) ? lieIn(frame, () => chance.float()) : frame
    return () => {
      const left = (this.liars.get(peerId) ?? 1) - 1
      if (left > 0) this.liars.set(peerId, left)
      else this.liars.delete(peerId)
      if (this.liars.size === 0) network.tamper = null
    }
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

  private freshId({ index }: Slot): PeerId {
    const random = Array.from({ length: 4 }, () => this.chance.uint32().toString(16).padStart(8, "0")).join("")
    const hex = this.options.ranked === true ? index.toString(16).padStart(2, "0") + random.slice(2) : random
    return PeerId.make(
      `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-8${hex.slice(17, 20)}-${hex.slice(20, 32)}`
    )
  }
}

const hasProcess = ({ process }: Slot): boolean =>
  process !== null && process.state !== "ended" && process.state !== "crashed"

const letterOf = (index: number): string => String.fromCharCode("A".charCodeAt(0) + index)
