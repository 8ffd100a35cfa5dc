/** Replaces the global sources of time and randomness with those of a run. */
// oxlint-disable no-restricted-globals -- this file replaces them
import process from "node:process"
import type { Substitutes } from "../Substitutes.ts"

/** A run's sources of time and randomness. */
export interface World {
  /** The wall-clock time at the start of the run. */
  readonly beganMs: number
  /** The current wall-clock time. */
  readonly nowMs: () => number
  /** Monotonic time since the start of the run. */
  readonly elapsedMs: () => number
  /** Monotonic time from an arbitrary origin. */
  readonly monotonicNanos: () => bigint
  /** 0 ≤ x < 1 */
  readonly random: () => number
  /** For `crypto`: 0 ≤ n < 2^32. */
  readonly entropy: () => number
}

/** A Date constructor that takes the current time from `nowMs`. */
const dateOf = (nowMs: () => number): DateConstructor =>
  new Proxy(Date, {
    apply: (real) => new real(nowMs()).toString(),
    construct: (real, args, made) => Reflect.construct(real, args.length === 0 ? [nowMs()] : args, made)
  })

const hrtimeOf = (nanos: () => bigint): NodeJS.HRTime => {
  const hrtime = ([seconds, rest] = [0, 0]): [number, number] => {
    const now = nanos()
    const passed = Number(now / 1_000_000_000n) - seconds
    const ahead = Number(now % 1_000_000_000n) - rest
    return ahead < 0 ? [passed - 1, ahead + 1_000_000_000] : [passed, ahead]
  }
  return Object.assign(hrtime, { bigint: nanos })
}

/** Installs the replacements until `substitutes` is restored. */
export const install = (substitutes: Substitutes, world: World): void => {
  const date = dateOf(world.nowMs)
  substitutes.put(Date, "now", world.nowMs)
  substitutes.put(Date.prototype, "constructor", date)
  substitutes.put(globalThis, "Date", date)
  substitutes.put(performance, "now", world.elapsedMs)
  substitutes.put(performance, "timeOrigin", world.beganMs)
  // Effect's default Clock keeps a reference to the real `hrtime` function and calls this property on it.
  substitutes.put(process.hrtime, "bigint", world.monotonicNanos)
  substitutes.put(process, "hrtime", hrtimeOf(world.monotonicNanos))
  substitutes.put(process, "uptime", () => world.elapsedMs() / 1000)
  substitutes.put(Math, "random", world.random)
}
