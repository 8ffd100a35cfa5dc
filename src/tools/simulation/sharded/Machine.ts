/** A machine in a simulated runner cluster. Its process can be started, paused, killed and restarted. */
import { Context, Effect, type Scope } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { NodeStatus } from "../../../services/node/NodeStatus.ts"
import { Supervisor } from "../../../services/node/Supervisor.ts"
import { type ProcessOptions, SimulatedProcess } from "../SimulatedProcess.ts"
import type { VirtualProcess } from "../time/VirtualScheduler.ts"

/** Builds the machine's services in the scope of its process. */
export type Program = (machine: Machine) => Effect.Effect<Context.Context<NodeStatus>, unknown, Scope.Scope>

class Process extends SimulatedProcess {
  services: Context.Context<NodeStatus> | null = null

  constructor(options: ProcessOptions, private readonly build: ReturnType<Program>) {
    super(options)
  }

  protected main() {
    return Effect.flatMap(this.build, (services) => {
      this.services = services
      this.runs()
      return Effect.raceFirst(this.asksToLeave, Context.get(services, Supervisor).failure)
    })
  }
}

export class Machine {
  peerId: PeerId
  starts = 0
  /** The version of the game that its next process runs. */
  version = 1
  /** Set while a fault controls the process, to keep other faults away. */
  hasFault = false
  process!: Process

  constructor(
    readonly options: Omit<ProcessOptions, "process">,
    private readonly program: Program,
    private readonly spawn: () => VirtualProcess
  ) {
    this.peerId = options.peerId
  }

  start(): void {
    this.starts++
    this.process = new Process({ ...this.options, peerId: this.peerId, process: this.spawn() }, this.program(this))
    this.process.start()
  }

  kill(): void {
    this.process.crash(this.options.chance.happens(0.2))
  }

  stop(): void {
    this.process.process.pause()
    this.options.lan.network.pause(this.peerId)
  }

  resume(): void {
    this.process.process.resume()
    this.options.lan.network.resume(this.peerId)
  }
}
