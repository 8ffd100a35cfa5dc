/** Measures the tick jitter of an otherwise idle process during a benchmark, as a baseline for the machine. */
import { Effect, type Scope } from "effect"
import { spawn } from "node:child_process"

/** The child process's script. It ticks from its first input to its last, then prints all deviations. */
const script = (periodMs: number): string => `
  const off = []
  let next = 0
  let last = null
  const wake = () => {
    const now = performance.now()
    if (next - now > 0.5) return setTimeout(wake, next - now)
    if (last !== null) off.push(Math.round(Math.abs(now - last - ${periodMs}) * 100) / 100)
    last = now
    next += ${periodMs}
    setImmediate(wake)
  }
  process.stdin.once("data", () => {
    next = performance.now()
    wake()
  }).on("end", () => {
    process.stdout.write(JSON.stringify(off), () => process.exit())
  })
`

export interface Deviations {
  readonly p50: number
  readonly p99: number
  readonly p999: number
}

export interface IdleClock {
  readonly begin: Effect.Effect<void>
  /** Stops the process and returns the deviations of its tick intervals. */
  readonly end: Effect.Effect<Deviations>
}

/** The child inherits this process's current priority. */
export const start = (periodMs: number): Effect.Effect<IdleClock, never, Scope.Scope> =>
  Effect.map(
    Effect.acquireRelease(
      Effect.sync(() => spawn(process.execPath, ["-e", script(periodMs)], { stdio: ["pipe", "pipe", "inherit"] })),
      (child) => Effect.sync(() => child.kill("SIGKILL"))
    ),
    (child) => ({
      begin: Effect.sync(() => child.stdin.write("begin")),
      end: Effect.async<Deviations>((resume) => {
        let text = ""
        child.stdout.on("data", (data) => {
          text += data
        }).on("end", () => {
          const sorted = (JSON.parse(text) as Array<number>).sort((a, b) => a - b)
          const at = (share: number) => sorted[Math.min(sorted.length - 1, Math.ceil(share * sorted.length) - 1)] ?? 0
          resume(Effect.succeed({ p50: at(0.5), p99: at(0.99), p999: at(0.999) }))
        })
        child.stdin.end()
      })
    })
  )
