/** Creates the nodes and thin clients that run on a simulation's machines, each with its name, id and disk. */
import { Layer } from "effect"
import type { AnyGame } from "../../games/Game.ts"
import * as RaftGroupStorageMemory from "../../layers/consensus/group/RaftGroupStorageMemory.ts"
import * as NodeIdentityFixed from "../../layers/network/identity/NodeIdentityFixed.ts"
import { MachineId, type VirtualLan } from "../../layers/node/virtual/VirtualLan.ts"
import type { Conditions } from "../../layers/node/virtual/VirtualPaths.ts"
import type { ElectionBy } from "../../layers/peer/engine/Engine.ts"
import { wordToHex } from "../../protocol/Bytes.ts"
import { PeerId } from "../../protocol/Ids.ts"
import { ClusterConfig, type ClusterSettings } from "../../services/node/ClusterConfig.ts"
import type { Paths } from "./Paths.ts"
import { SimulatedDisk } from "./SimulatedDisk.ts"
import { type NodeObserver, SimulatedNode } from "./SimulatedNode.ts"
import { type PlayerObserver, SimulatedPlayer } from "./SimulatedPlayer.ts"
import type { SimulatedProcess } from "./SimulatedProcess.ts"
import type { Chance } from "./time/Chance.ts"
import type { MachineClock } from "./time/VirtualClock.ts"
import { VirtualProcess, type VirtualScheduler } from "./time/VirtualScheduler.ts"

export interface ClusterOptions {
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

export interface ClusterObserver extends NodeObserver, PlayerObserver {
  readonly started: (process: SimulatedProcess) => void
}

/** What outlasts the processes on a machine. */
export interface Machine {
  readonly index: number
  readonly clock: MachineClock
  disk: SimulatedDisk | null
  starts: number
  game: AnyGame
}

export const letterOf = (index: number): string => String.fromCharCode("A".charCodeAt(0) + index)

export class ProcessFactory {
  constructor(
    private readonly lan: VirtualLan,
    private readonly scheduler: VirtualScheduler,
    private readonly chance: Chance,
    private readonly observer: ClusterObserver,
    private readonly options: ClusterOptions
  ) {}

  /** `arrival` overrides the cluster's settings. */
  node(machine: Machine, arrival: Partial<ClusterSettings>): SimulatedNode {
    const { bots, election, kept, players, settings } = this.options
    const name = `${letterOf(machine.index)}${machine.starts}`
    if (kept) {
      machine.disk ??= new SimulatedDisk(
        this.options.idOf?.(machine.index) ?? this.freshId(machine),
        this.chance.stream(`disk ${machine.index}`),
        this.options.journal
      )
    }
    const peerId = machine.disk?.peerId ?? this.freshId(machine)
    return new SimulatedNode({
      ...this.shell(machine, name, peerId),
      bots,
      serves: players > 0,
      isFar: this.options.paths !== undefined,
      settings: { membership: "automatic", ...settings, ...arrival },
      election,
      identity: machine.disk?.identity(name) ?? NodeIdentityFixed.layer({ peerId, name }),
      disk: machine.disk,
      journal: machine.disk?.journal(),
      groups: machine.disk?.groups() ?? RaftGroupStorageMemory.layer,
      handler: this.options.handler,
      ...this.options.extras?.(machine.index)
    })
  }

  /** A node without players that runs from a copy of a disk. */
  twin(
    machine: Machine,
    disk: SimulatedDisk,
    observer: NodeObserver,
    arrival: Partial<ClusterSettings>
  ): SimulatedNode {
    const { election, settings } = this.options
    const name = `${letterOf(machine.index)}${machine.starts}-copy`
    const machineId = this.freshId(machine)
    return new SimulatedNode({
      ...this.shell(machine, name, machineId),
      observer,
      bots: 0,
      serves: false,
      settings: { membership: "automatic", ...settings, ...arrival },
      election,
      identity: Layer.merge(disk.identity(name), Layer.succeed(MachineId, machineId)),
      disk,
      journal: disk.journal(),
      groups: disk.groups(),
      handler: this.options.handler
    })
  }

  player(machine: Machine): SimulatedPlayer {
    const { nodes, settings, upgrade } = this.options
    const name = `P${machine.index - nodes + 1}.${machine.starts}`
    const cluster = settings.cluster ?? ClusterConfig.defaults.cluster
    const { invitation } = settings
    const isOld = upgrade !== undefined && machine.game.version < upgrade.version
    return new SimulatedPlayer({ ...this.shell(machine, name, this.freshId(machine)), cluster, invitation, isOld })
  }

  private shell({ clock, game, index }: Machine, name: string, peerId: PeerId) {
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

  private freshId({ index }: Machine): PeerId {
    const random = Array.from({ length: 4 }, () => wordToHex(this.chance.uint32())).join("")
    const hex = this.options.ranked === true ? index.toString(16).padStart(2, "0") + random.slice(2) : random
    return PeerId.make(
      `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-8${hex.slice(17, 20)}-${hex.slice(20, 32)}`
    )
  }
}
