/**
 * Detects code that escapes virtual time. A simulation is synchronous, so a real timer, socket, promise or worker task
 * could never finish during the run and would make it nondeterministic. Real clocks and random sources are replaced
 * with virtual ones.
 */
import { createHook } from "node:async_hooks"
import crypto from "node:crypto"
import { syncBuiltinESMExports } from "node:module"
import { Substitutes } from "../Substitutes.ts"
import * as VirtualCrypto from "./VirtualCrypto.ts"
import * as VirtualGlobals from "./VirtualGlobals.ts"

/** The program started asynchronous work that virtual time does not control. */
export class LeakError extends Error {
  override readonly name = "LeakError"
}

/** The async_hooks resource types that do not depend on the outside world. */
const harmless = new Set(["TickObject"])

const advice: Readonly<Record<string, string>> = {
  Timeout: "a real timer (setTimeout or setInterval): use Effect.sleep, Schedule or Clock",
  Immediate: "setImmediate: use Effect.yieldNow",
  PROMISE: "a promise, which settles in real time: provide a layer that does not use promises",
  Microtask: "queueMicrotask: use Effect.yieldNow"
}

let active: { leak: LeakError | null } | null = null

/** Runs `use` with leak detection turned off. */
const unwatched = <A>(use: () => A): A => {
  const state = active
  active = null
  try {
    return use()
  } finally {
    active = state
  }
}

const leakOf = (what: string): LeakError => new LeakError(`virtual time leaks: ${what}`)

/** Fails the run even if the program catches the error. */
const refuse = (what: string): never => {
  const leak = leakOf(what)
  if (active !== null) active.leak ??= leak
  throw leak
}

/** Console output does not affect the run, so it is not a leak. */
const consoleMethods = [
  "log",
  "info",
  "warn",
  "error",
  "debug",
  "trace",
  "group",
  "groupCollapsed",
  "groupEnd"
] as const

const allowConsole = (substitutes: Substitutes): void => {
  for (const name of consoleMethods) {
    const real = console[name]
    substitutes.put(console, name, (...words: Array<unknown>): void => unwatched(() => real.apply(console, words)))
  }
}

/** Without a callback these are synchronous and deterministic, but Node still creates an async resource for them. */
const computations = ["diffieHellman", "hkdfSync", "pbkdf2Sync", "scryptSync", "verify"] as const

const allowComputations = (substitutes: Substitutes): void => {
  for (const name of computations) {
    const real = crypto[name] as (...args: ReadonlyArray<unknown>) => unknown
    const compute = (...args: ReadonlyArray<unknown>): unknown =>
      typeof args.at(-1) === "function" ? real(...args) : unwatched(() => real(...args))
    substitutes.put(crypto, name, compute)
  }
}

/** The interval that `Effect.never` sets to keep the process alive. It never fires, so it can be ignored. */
const neverMs = 2 ** 31 - 1

const allowNever = (substitutes: Substitutes): void => {
  const real = globalThis.setInterval
  const setInterval = (callback: () => void, ms?: number, ...args: ReadonlyArray<unknown>) =>
    ms === neverMs ? undefined : real(callback, ms, ...args)
  substitutes.put(globalThis, "setInterval", setInterval)
}

const hook = createHook({
  init: (_id, type) => {
    if (active === null || active.leak !== null || harmless.has(type)) return
    active.leak = leakOf(advice[type] ?? `a real resource (${type})`)
  }
})

/**
 * Runs `body` with leak detection. `check` throws once something has leaked; call it often, so that the run stops close
 * to the cause. Calls cannot be nested. All globals are restored, however `body` ends.
 */
export const watched = <A>(world: VirtualGlobals.World, body: (check: () => void) => A): A => {
  if (active !== null) throw new LeakError("simulations cannot be nested")
  const state: { leak: LeakError | null } = { leak: null }
  const substitutes = new Substitutes()
  const check = (): void => {
    if (state.leak !== null) throw state.leak
  }
  try {
    VirtualGlobals.install(substitutes, world)
    VirtualCrypto.install(substitutes, world.entropy, { refuse, unwatched })
    allowConsole(substitutes)
    allowComputations(substitutes)
    allowNever(substitutes)
    // A node then limits the time of its rules without a thread.
    substitutes.put(globalThis, Symbol.for("hostless/isSimulated"), true)
    syncBuiltinESMExports()
    active = state
    hook.enable()
    const result = body(check)
    check()
    return result
  } finally {
    hook.disable()
    active = null
    substitutes.restore()
    syncBuiltinESMExports()
  }
}
