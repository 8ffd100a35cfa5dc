/**
 * Makes real-process tests independent of the machine's load: `stopwatch` measures how long an idle thread waits for the
 * processor and widens time bounds by that much, and `relaxed` keeps nodes from mistaking a slow peer for a dead one.
 */
import { strict as assert } from "node:assert"
import { Worker } from "node:worker_threads"

const everyMs = 10

/** Records how late it wakes, in microseconds. */
const script = `
  const { workerData } = require("node:worker_threads")
  const late = new Int32Array(workerData)
  const sleeper = new Int32Array(new SharedArrayBuffer(4))
  for (;;) {
    const before = performance.now()
    Atomics.wait(sleeper, 0, 0, ${everyMs})
    Atomics.add(late, 0, Math.max(0, Math.round((performance.now() - before - ${everyMs}) * 1000)))
  }
`

const shared = new SharedArrayBuffer(4)
const late = new Int32Array(shared)
new Worker(script, { eval: true, workerData: shared }).unref()

/** What a test observes passes through several processes, each of which may be delayed. */
const waiters = 10

/**
 * The environment for nodes that must not time out while a busy machine keeps them waiting. A crash is still noticed at
 * once, because the node's links close. Only real silence takes `suspectAfterMs` to notice.
 */
export const relaxed = (suspectAfterMs = 8_000): Record<string, string> => ({
  HOSTLESS_SUSPECT_AFTER_MS: String(suspectAfterMs),
  HOSTLESS_STALL_MS: String(suspectAfterMs),
  HOSTLESS_STALLED_AFTER_MS: String(2 * suspectAfterMs),
  HOSTLESS_HANDOVER_MS: String(suspectAfterMs),
  HOSTLESS_BEAT_EVERY_MS: "100"
})

/** Starts measuring. */
export const stopwatch = () => {
  const before = Atomics.load(late, 0)
  const lateMs = () => (Atomics.load(late, 0) - before) / 1000
  return {
    /**
     * Fails if `ms` exceeds `boundMs` plus the machine's own lateness, multiplied by the number of processes involved.
     */
    within: (what: string, ms: number, boundMs: number): void => {
      assert.ok(ms <= boundMs + waiters * lateMs(), `${what}: ${ms} ms, on a machine that was ${lateMs()} ms late`)
    }
  }
}
