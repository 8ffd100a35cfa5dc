/**
 * Runs a cluster of real services in virtual time on a faulty network, while oracles check its guarantees. A run is
 * deterministic: the same settings always produce the same bytes.
 */
import { Duration, Effect, FiberRef } from "effect"
import { refuseDefined } from "../../games/Given.ts"
import * as VirtualLan from "../../layers/node/virtual/VirtualLan.ts"
import type { FaultKind, PlannedFault } from "./faults/Fault.ts"
import { withBot } from "./moves/GeneratedBot.ts"
import * as Rollout from "./Rollout.ts"
import { Run } from "./Run.ts"
import type { Settings } from "./Settings.ts"
import { planOf } from "./Setup.ts"
import { Chance } from "./time/Chance.ts"
import type { VirtualScheduler } from "./time/VirtualScheduler.ts"
import * as VirtualTime from "./time/VirtualTime.ts"
import { Trace } from "./Trace.ts"
import { Violation } from "./Violation.ts"

export { defaults, type Mode, type Settings } from "./Settings.ts"

export interface TraceOptions {
  readonly kept: number
  readonly write: ((line: string) => void) | null
  /** Called whenever virtual time is about to advance. */
  readonly progress?: (simulatedMs: number) => void
}

export interface Outcome {
  readonly violation: Violation | null
  readonly plan: ReadonlyArray<PlannedFault>
  readonly fired: ReadonlyMap<FaultKind, number>
  /** Elapsed virtual time in milliseconds. */
  readonly simulatedMs: number
  /** A hash of the trace. It is equal for equal settings. */
  readonly fingerprint: string
  /** Whether a node mistook a copy for its original, after which most promises were no longer checked. */
  readonly hadImpersonation?: boolean
  /** The number of effects and results that the simulated backend has handled. */
  readonly effects?: number
  /** For a game with `Event`: the events that thin clients have received, their gaps, and rollbacks that undid events. */
  readonly events?: { readonly delivered: number; readonly gaps: number; readonly rollbacks: number }
  /** Whether the new version has continued a match of the old one. */
  readonly hasMigrated?: boolean
  readonly trace: Trace
}

/**
 * Runs one simulation. A broken guarantee is returned as `violation`; an exception means a bug in the simulator.
 *
 * @example
 * ```ts
 * const { violation } = Simulation.run({ ...Simulation.defaults, seed: 1n, game, durationMs: 10_000 })
 * if (violation !== null) throw violation
 * ```
 */
export const run = (given: Settings, tracing: TraceOptions = { kept: 0, write: null }): Outcome => {
  refuseDefined(given.game)
  const settings = { ...given, game: withBot(given.game), upgrade: given.upgrade && withBot(given.upgrade) }
  const problem = settings.upgrade === undefined ? null : Rollout.problemOf(settings.game, settings.upgrade)
  if (problem !== null) throw new RangeError(problem)
  const chance = new Chance(settings.seed)
  const { only } = settings
  const plan = planOf(settings, chance).filter(({ index }) => only === null || only.includes(index))
  const trace = new Trace(tracing.kept, tracing.write)
  const verbose = tracing.kept > 0 || tracing.write !== null
  let current: Run | undefined

  const body = Effect.gen(function*() {
    const time = yield* VirtualTime.clock
    const scheduler = yield* FiberRef.get(FiberRef.currentScheduler)
    const network = chance.stream("network")
    const lan = yield* VirtualLan.make({
      backsOff: true,
      transport: settings.transport,
      chance: () => network.float(),
      timer: (nanos, fire) => time.at(time.elapsedNanos + nanos, fire)
    })
    current = new Run(settings, plan, chance, time, scheduler as VirtualScheduler, lan, trace, verbose)
    current.start()
    yield* Effect.sleep(Duration.millis(settings.durationMs))
    if (settings.mode === "liveness") yield* current.settle()
  })

  try {
    VirtualTime.runSync(body, {
      seed: settings.seed,
      timeLimit: settings.durationMs + 120_000,
      onRest: () => {
        current?.check()
        tracing.progress?.(current?.checkedAtMs ?? 0)
      }
    })
  } catch (error) {
    if (!(error instanceof Violation)) throw error
  }
  return { ...current!.results(), plan, fingerprint: trace.fingerprint, trace }
}
