/** Interrupts rules that do not return. */
import { Config, Effect, Layer } from "effect"
import { Script } from "node:vm"
import { install, type Interrupter, timedOut } from "../../../core/host/faults/TimeLimit.ts"
import { Watchdog } from "./Watchdog.ts"

const usualMs = 2_000
/** A timeout starts a thread, so the tasks that begin within this time share one. */
const sliceMs = 100
const repeatsMax = 2

const taskKey = Symbol.for("hostless/task")
const script = new Script("globalThis[Symbol.for('hostless/task')]()", { filename: "hostless:time-limit" })

const completes = (task: () => void, withinMs: number): boolean => {
  Reflect.set(globalThis, taskKey, task)
  try {
    script.runInThisContext({ timeout: Math.ceil(withinMs) })
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return false
    throw error
  } finally {
    Reflect.set(globalThis, taskKey, null)
  }
}

/** The substitute for the watchdog. It sees neither memory nor slow tasks. */
export const runInVm: Interrupter["run"] = (task, count, withinMs) => {
  let at = 0
  const slice = (): void => {
    const endNanos = process.hrtime.bigint() + BigInt(sliceMs * 1e6)
    do task(at)
    while (++at < count && process.hrtime.bigint() < endNanos)
  }
  // oxlint-disable-next-line no-unmodified-loop-condition -- `slice` advances it
  for (let repeats = 0; at < count;) {
    const before = process.cpuUsage()
    if (completes(slice, sliceMs + withinMs) || at === count) continue
    // The timeout also expires while the process is paused, so a task that has hardly run begins again.
    const { system, user } = process.cpuUsage(before)
    if ((system + user) / 1_000 >= withinMs / 3 || ++repeats > repeatsMax) return { at, timeout: timedOut(withinMs) }
  }
  return null
}

/** All nodes of a process share it. */
let watchdog: Watchdog | null | undefined

export const make = (limitMs: number): Interrupter => {
  // A simulation must not start a thread.
  if (Symbol.for("hostless/isSimulated") in globalThis) return { limitMs, run: runInVm }
  if (watchdog === undefined) watchdog = Watchdog.start()
  return { limitMs, run: (...given) => (watchdog?.isReady() ? watchdog.run : runInVm)(...given) }
}

/** A breakpoint in the rules would count as a loop. */
const isDebugged = (): boolean =>
  /--inspect|js-debug/.test([...process.execArgv, process.env["NODE_OPTIONS"]].join(" "))

const setting = Config.integer("HOSTLESS_RULE_TIMEOUT_MS").pipe(
  Config.validate({
    message: "Expected 0, or 100 to 600000 milliseconds",
    validation: (ms) => ms === 0 || (ms >= 100 && ms <= 600_000)
  })
)

export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const limitMs = yield* Effect.orDie(Config.withDefault(setting, isDebugged() ? 0 : usualMs))
  if (limitMs > 0) yield* Effect.acquireRelease(Effect.sync(() => install(make(limitMs))), Effect.sync)
}))
