/**
 * Virtual time for any Effect program (`VirtualTime`), and simulation of whole hostless clusters on a faulty network
 * (`Simulation`).
 * @example
 * ```ts
 * import { Effect } from "effect"
 * import { VirtualTime } from "hostless/simulation"
 *
 * // Returns immediately: the minute passes in virtual time.
 * VirtualTime.runSync(Effect.as(Effect.sleep("1 minute"), "done"), { seed: 1 })
 * ```
 */
export * as BotMatch from "./BotMatch.ts"
export * as Fault from "./faults/Fault.ts"
export type { Script, ScriptedFault } from "./faults/Script.ts"
export type { Paths } from "./Paths.ts"
export * as Simulation from "./Simulation.ts"
export { Chance, seedMax } from "./time/Chance.ts"
export { LeakError } from "./time/Leaks.ts"
export { MachineClock, VirtualClock } from "./time/VirtualClock.ts"
export { RestlessError, VirtualProcess } from "./time/VirtualScheduler.ts"
export * as VirtualTime from "./time/VirtualTime.ts"
export type { Entry, Trace } from "./Trace.ts"
export { promises, Violation } from "./Violation.ts"
export type { PromiseName } from "./Violation.ts"
