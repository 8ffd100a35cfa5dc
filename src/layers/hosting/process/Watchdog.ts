/**
 * A thread that watches the rules while they run on the main thread. A timeout of `node:vm` can only stop a call, and
 * stopping one to see how it is doing would leave its caches half-built. The watchdog sees the time and the memory from
 * outside, and uses the inspector to stop a task that has failed. That unwinds only the task's own call.
 */
import type * as Inspector from "node:inspector"
import { getHeapStatistics } from "node:v8"
import { isMainThread, Worker } from "node:worker_threads"
import { type Interrupter, RuleTimeout, slowMs, timedOut } from "../../../core/host/faults/TimeLimit.ts"

/** What the two threads share. */
const layout = {
  /** The indexes of the cells. `task` is 0, the number of the running task, or the reason for stopping it. */
  cells: { task: 0, isReady: 1, withinMs: 2, heapLeftMiB: 3, never: 4, isParked: 5, batches: 6 },
  reasons: { time: -1, memory: -2 },
  slowMs,
  slowCall: "void globalThis[Symbol.for('hostless/slow')]()"
} as const

const taskKey = Symbol.for("hostless/task")
const slowKey = Symbol.for("hostless/slow")
const globals = globalThis as Record<symbol, unknown>
const taskCall = { expression: "void globalThis[Symbol.for('hostless/task')]()" }
const startMsMax = 5_000
const heapEveryMs = 100
const taskNumberMax = 2 ** 30

/** The thread's program. It gets this function's text, so there must be no outer names and no inner functions. */
const watch = (shared: Int32Array, { cells, reasons, slowCall, slowMs: noticeMs }: typeof layout): never => {
  const { Session } = process.getBuiltinModule("node:inspector")
  const memoryBytes = Math.min(process.getBuiltinModule("node:os").totalmem(), process.constrainedMemory() || Infinity)
  const pollMs = 10
  const idlePollMs = 20
  const gapMaxMs = 200
  const mebibyte = 2 ** 20
  Atomics.store(shared, cells.isReady, 1)
  Atomics.notify(shared, cells.isReady)
  for (let batches = 0, task = 0;;) {
    // Waking this thread for every tick would cost more than polling. It parks when no rules have run since the last poll.
    if (Atomics.load(shared, cells.batches) === batches) {
      Atomics.store(shared, cells.isParked, 1)
      Atomics.wait(shared, cells.task, 0)
      Atomics.store(shared, cells.isParked, 0)
    }
    batches = Atomics.load(shared, cells.batches)
    const previous = task
    task = Atomics.load(shared, cells.task)
    if (task <= 0 || task !== previous) {
      Atomics.wait(shared, cells.never, 0, task > 0 ? pollMs : idlePollMs)
      continue
    }

    const withinMs = shared[cells.withinMs]!
    const cpu = process.cpuUsage()
    const bytes = process.memoryUsage.rss()
    // An array that grows needs its old and its new copy at once, and V8 aborts if one reaches a gigabyte.
    const leftBytes = Math.min(shared[cells.heapLeftMiB]! * mebibyte, memoryBytes - bytes)
    const bytesMax = Math.max(64 * mebibyte, Math.min(leftBytes / 2, 512 * mebibyte * Math.max(1, withinMs / 2_000)))
    for (let ranMs = 0, reportAtMs = noticeMs - pollMs - idlePollMs; Atomics.load(shared, cells.task) === task;) {
      const sinceNanos = process.hrtime.bigint()
      Atomics.wait(shared, cells.never, 0, pollMs)
      // A long gap means that the process was paused. One that is starved or blocked gets more time.
      ranMs += Math.min(Number(process.hrtime.bigint() - sinceNanos) / 1e6, gapMaxMs)
      const { system, user } = process.cpuUsage(cpu)
      const isLate = ranMs >= withinMs * ((system + user) / 1_000 >= withinMs / 2 ? 1 : 7)
      const reason = process.memoryUsage.rss() - bytes > bytesMax ? reasons.memory : isLate ? reasons.time : null
      const mustStop = reason !== null && Atomics.compareExchange(shared, cells.task, task, reason) === task
      if (!mustStop && ranMs < reportAtMs) continue
      // A starved task can outlast the time for which peers wait after one report.
      reportAtMs = ranMs + withinMs / 2
      // A session that stayed open would keep the process from exiting.
      const session = new Session()
      session.connectToMainThread()
      if (mustStop) session.post("Runtime.terminateExecution")
      else session.post("Runtime.evaluate", { expression: slowCall })
      session.disconnect()
    }
  }
}

export class Watchdog {
  private readonly shared = new Int32Array(new SharedArrayBuffer(4 * Object.keys(layout.cells).length))
  private hasWaited = false
  private taskNumber = 0
  private measuredAtMs = -Infinity

  private constructor(private readonly session: Inspector.Session) {
    const program = `(${watch})(...require("node:worker_threads").workerData)`
    // The thread must not load the program's preloads. If it cannot start, it never becomes ready.
    new Worker(program, { eval: true, workerData: [this.shared, layout], execArgv: [], env: {} })
      .on("error", () => {})
      .unref()
  }

  /** Null in a worker thread, and where the inspector or threads are missing or forbidden. */
  static start(): Watchdog | null {
    if (!isMainThread) return null
    try {
      const session = new (process.getBuiltinModule("node:inspector").Session)()
      session.connect()
      return new Watchdog(session)
    } catch {
      return null
    }
  }

  /** The first call waits for the thread to start. */
  isReady(): boolean {
    if (!this.hasWaited) Atomics.wait(this.shared, layout.cells.isReady, 0, startMsMax)
    this.hasWaited = true
    return Atomics.load(this.shared, layout.cells.isReady) === 1
  }

  /** The statistics cost as much as the ticks of several rooms, and the thread allows a task only half of what is left. */
  private measureHeap(): void {
    const nowMs = performance.now()
    if (nowMs - this.measuredAtMs < heapEveryMs) return
    this.measuredAtMs = nowMs
    this.shared[layout.cells.heapLeftMiB] = getHeapStatistics().total_available_size / 2 ** 20
  }

  readonly run: Interrupter["run"] = (task, count, withinMs, onSlow) => {
    const { shared } = this
    const { cells, reasons } = layout
    let at = 0
    shared[cells.withinMs] = withinMs
    this.measureHeap()
    Atomics.add(shared, cells.batches, 1)
    globals[taskKey] = () => {
      for (; at < count; at++) {
        const number = this.taskNumber % taskNumberMax + 1
        this.taskNumber = number
        Atomics.store(shared, cells.task, number)
        if (Atomics.load(shared, cells.isParked) === 1) Atomics.notify(shared, cells.task)
        task(at)
        // Once the watchdog has decided to stop this task, its order must not hit any other code.
        if (Atomics.compareExchange(shared, cells.task, number, 0) !== number) Atomics.wait(shared, cells.never, 0)
      }
    }
    // The call may arrive late, in the middle of code that must not be entered twice.
    globals[slowKey] = () => Atomics.load(shared, cells.task) > 0 && onSlow()
    this.session.post("Runtime.evaluate", taskCall)
    globals[taskKey] = null
    const reason = Atomics.exchange(shared, cells.task, 0)
    if (at === count) return null
    if (reason >= 0) throw new Error("The inspector has not run the rules.")
    const timeout = reason === reasons.memory
      ? new RuleTimeout("The rule was interrupted, because it kept allocating memory.")
      : timedOut(withinMs)
    return { at, timeout }
  }
}
