/** Interrupts rules that do not return, with the timeout of `node:vm`. That unwinds only their own call. */
import { Config, Effect, Layer } from "effect"
import { getHeapStatistics } from "node:v8"
import { Script } from "node:vm"
import { install, type Interrupter, RuleTimeout } from "../../core/faults/TimeLimit.ts"

const usualMs = 2_000
/** Two of these pass before any peer suspects this node. */
const briefMs = 60
const batchMs = 250
/** A loop that fills an array would crash the process before its time is up, so its memory is checked earlier. */
const [memoryCheckMs, bytesMax] = [400, 128 * 2 ** 20]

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

/** The timeout also expires while the process is paused or starved, so a task that has hardly run gets more time. */
const completesRunning = (task: () => void, withinMs: number): boolean => {
  for (const factor of [1, 2, 4]) {
    const before = process.cpuUsage()
    if (completes(task, factor * withinMs)) return true
    const { system, user } = process.cpuUsage(before)
    if ((system + user) / 1_000 >= withinMs / 3) break
  }
  return false
}

const heapBytes = (): number => {
  const { external_memory, used_heap_size } = getHeapStatistics()
  return external_memory + used_heap_size
}

export const make = (limitMs: number): Interrupter => ({
  limitMs,
  batch: (tasks, patience) => void completes(tasks, patience === "brief" ? briefMs : batchMs),
  single: (task, patience) => {
    if (patience === "usual") {
      const before = heapBytes()
      if (completes(task, Math.min(memoryCheckMs, limitMs))) return null
      if (heapBytes() - before > bytesMax * Math.max(1, limitMs / usualMs)) {
        return new RuleTimeout("The rule was interrupted, because it kept allocating memory.")
      }
    }
    const withinMs = { brief: briefMs, usual: limitMs, long: 2 * limitMs }[patience]
    return completesRunning(task, withinMs) ? null : new RuleTimeout(`The rule did not return within ${withinMs} ms.`)
  }
})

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
