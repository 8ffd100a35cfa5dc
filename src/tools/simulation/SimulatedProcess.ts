/** One simulated process. Its fibers run on its own scheduler and clock until it exits or is killed. */
import {
  Cause,
  Effect,
  Exit,
  type Fiber,
  Logger,
  LogLevel,
  Option,
  Random,
  Schedule,
  type Scope,
  Supervisor
} from "effect"
import { digest } from "../../core/room/SeatTokens.ts"
import * as BotsPlaying from "../../layers/clients/BotsPlaying.ts"
import type { VirtualLan } from "../../layers/node/virtual/VirtualLan.ts"
import { mainRoom, type PeerId, type SeatToken } from "../../protocol/Ids.ts"
import { type Client, GameClient, type Notice } from "../../services/clients/GameClient.ts"
import { SecureRandom } from "../../services/network/SecureRandom.ts"
import { Invariants } from "../../services/node/Invariants.ts"
import type { Chance } from "./time/Chance.ts"
import type { MachineClock } from "./time/VirtualClock.ts"
import type { VirtualProcess } from "./time/VirtualScheduler.ts"

/** How long a player without a seat waits before asking again, in milliseconds. */
const askAgainMs = 500

/** Receives the events of simulated processes as they happen. */
export interface ProcessObserver {
  readonly noticed: (process: SimulatedProcess, notice: Notice) => void
  readonly played: (process: SimulatedProcess, bot: number, record: BotsPlaying.BotRecord) => void
  /** The bot with this name has chosen a move on the view of this event. */
  readonly decided?: (bot: string, seen: number) => void
  /** A bot was refused a seat or lost its seat, so it no longer waits for acknowledgements. */
  readonly unseated?: (process: SimulatedProcess, bot: number) => void
  /** A fiber died with a defect. */
  readonly died: (process: SimulatedProcess, what: string) => void
  /** An invariant of a core state machine failed after a step. */
  readonly broke: (process: SimulatedProcess, what: string) => void
  readonly said: (process: SimulatedProcess, words: string) => void
}

export interface ProcessOptions {
  /** The index of the machine in the run. */
  readonly slot: number
  /** The machine's id on the network. For a node, this is its peer id. */
  readonly peerId: PeerId
  readonly name: string
  /** Whether its players have tokens that follow from their names, with which a later process can return. */
  readonly mayReturn?: boolean
  readonly lan: VirtualLan
  readonly process: VirtualProcess
  readonly clock: MachineClock
  readonly chance: Chance
  readonly observer: ProcessObserver
  /** Whether to log at debug level. */
  readonly verbose: boolean
}

/** A seeded replacement for `SecureRandom`. */
export const bytesOf = (chance: Chance) => (length: number): Uint8Array =>
  Uint8Array.from({ length }, () => chance.below(256))

/** Counts running fibers and reports those that die with a defect. */
class Fibers extends Supervisor.AbstractSupervisor<number> {
  readonly running = new Set<object>()
  readonly value = Effect.sync(() => this.running.size)

  constructor(private readonly died: (what: string) => void) {
    super()
  }

  override onStart(...[, , , fiber]: Parameters<Supervisor.AbstractSupervisor<number>["onStart"]>): void {
    this.running.add(fiber)
  }

  override onEnd<A, E>(exit: Exit.Exit<A, E>, fiber: Fiber.RuntimeFiber<A, E>): void {
    this.running.delete(fiber)
    if (Exit.isFailure(exit)) {
      const defect = firstDefect(exit)
      if (defect !== null) this.died(defect)
    }
  }
}

const firstDefect = ({ cause }: Exit.Failure<unknown, unknown>): string | null =>
  Option.match(Cause.dieOption(cause), {
    onNone: () => null,
    onSome: (defect) => defect instanceof Error ? defect.stack ?? defect.message : String(defect)
  })

export abstract class SimulatedProcess {
  readonly slot: number
  readonly peerId: PeerId
  readonly name: string
  readonly process: VirtualProcess
  readonly clock: MachineClock
  /** Set if its players will return, so that they do not give up their seats when it shuts down. */
  keepsSeats = false
  state: "starting" | "running" | "leaving" | "ended" | "crashed" = "starting"
  /** When the last pause ended and how long it lasted, in virtual milliseconds. */
  lastStop: { readonly endedAtMs: number; readonly forMs: number } | null = null
  /** Set when a fault gives the process a valid reason to stop by itself. */
  mayEnd = false
  /** The process will stop as soon as it runs. A paused process has not noticed yet. */
  isDoomed = false
  /** A process that shuts down waits only briefly for its last write. */
  private gaveUpOnDisk = false
  private readonly asked = Effect.unsafeMakeLatch(false)
  private readonly fibers: Fibers

  constructor(private readonly shell: ProcessOptions) {
    const { clock, name, peerId, process, slot } = shell
    this.slot = slot
    this.peerId = peerId
    this.name = name
    this.process = process
    this.clock = clock
    this.fibers = new Fibers((what) => this.died(what))
  }

  /** Starting or running, and not shutting down. */
  get isUp(): boolean {
    return this.state === "starting" || this.state === "running"
  }

  get hasStoppedCleanly(): boolean {
    return this.state === "ended" && !this.mayEnd && !this.gaveUpOnDisk
  }

  protected get isDiskHung(): boolean {
    return false
  }

  /** The number of running fibers. */
  get fiberCount(): number {
    return this.fibers.running.size
  }

  /** The process's program. It runs until `asksToLeave` completes, then shuts down. */
  protected abstract main(): Effect.Effect<void, unknown, Scope.Scope>

  /** Completes when the process is asked to shut down. */
  protected get asksToLeave(): Effect.Effect<void> {
    return this.asked.await
  }

  /** Plays a bot in the main room forever. Retries while the room is full or a match is in progress. */
  protected play(number: number) {
    const { mayReturn, name, observer, peerId } = this.shell
    const profile = { name: `${name}-${number}`, color: `#${peerId.slice(0, 6)}` }
    const bot = BotsPlaying.play({
      room: mainRoom,
      profile,
      record: (record) => observer.played(this, number, record),
      decided: (seen) => observer.decided?.(profile.name, seen),
      ...(mayReturn === true && { token: digest(profile.name).slice(0, 32) as SeatToken })
    })
    const staying = (client: Client): Client => ({
      ...client,
      take: (...all) =>
        Effect.map(
          client.take(...all),
          (held) => ({ ...held, leave: Effect.unless(held.leave, () => this.keepsSeats) })
        )
    })
    return (mayReturn === true ? Effect.updateService(bot, GameClient, staying) : bot).pipe(
      Effect.tapError(() => Effect.sync(() => observer.unseated?.(this, number))),
      Effect.retry({ schedule: Schedule.spaced(askAgainMs), while: (error) => error._tag === "SeatError" })
    )
  }

  protected runs(): void {
    if (this.state === "starting") this.state = "running"
  }

  start(): void {
    const { chance, clock, observer, process, verbose } = this.shell
    const logger = Logger.make(({ message }) => {
      observer.said(this, Array.isArray(message) ? message.map(wordsOf).join(" ") : wordsOf(message))
    })
    const fiber = Effect.runFork(
      Effect.scoped(this.main()).pipe(
        Effect.supervised(this.fibers),
        Logger.withMinimumLogLevel(verbose ? LogLevel.Debug : LogLevel.Info),
        Effect.provide(Logger.replace(Logger.defaultLogger, logger)),
        Effect.withClock(clock),
        Effect.withRandom(Random.make(chance.randomSeed())),
        Effect.provideService(SecureRandom, bytesOf(chance.stream("keys"))),
        Effect.provideService(Invariants, {
          check: (core, broken, state) => {
            for (const what of broken(state)) observer.broke(this, `${core}: ${what}`)
          }
        })
      ),
      { scheduler: process }
    )
    fiber.addObserver((exit) => {
      if (this.state === "crashed") return
      this.state = "ended"
      this.gaveUpOnDisk = this.isDiskHung
      if (Exit.isFailure(exit) && !Cause.isInterruptedOnly(exit.cause)) {
        this.died(firstDefect(exit) ?? Cause.pretty(exit.cause))
      }
    })
  }

  private died(what: string): void {
    if (!this.mayEnd) this.shell.observer.died(this, what)
  }

  /** Shuts down because a supervised fiber has stopped. */
  protected breaks(what: string): void {
    this.died(what)
    this.leave()
  }

  /** Requests a graceful shutdown, like SIGTERM. */
  leave(): void {
    if (!this.isUp) return
    this.state = "leaving"
    this.asked.unsafeOpen()
  }

  /** Kills the process immediately, like SIGKILL. */
  crash(torn: boolean): void {
    this.state = "crashed"
    this.process.crash()
    this.shell.lan.network.crash(this.peerId, { torn })
  }
}

const wordsOf = (message: unknown): string => typeof message === "string" ? message : JSON.stringify(message) ?? ""
