/** Tracks rollbacks that clients have seen until they receive the matching loss notice. */
import type { SimulatedProcess } from "../SimulatedProcess.ts"

/** A client that sees a rollback before its notice must get the notice within this time. */
const noticeWithinMs = 1_000

interface Setback {
  readonly process: SimulatedProcess
  readonly what: string
  /** The earliest time at which its process could have received the notice. */
  sinceMs: number
}

export class Setbacks {
  private waiting: Array<Setback> = []
  /** Processes that received a loss notice and have not seen the rollback yet. */
  private readonly notified = new Set<SimulatedProcess>()
  /**
   * When each process last received a notice. Within that instant it may see the rollback before or after, because
   * fibers run in any order.
   */
  private readonly notifiedAtMs = new Map<SimulatedProcess, number>()

  /**
   * For each process, the end notices after which it has not seen the next room yet. A process that catches up may be
   * shown a whole room and its end in one instant, and then has two.
   */
  private readonly roomless = new Map<SimulatedProcess, number>()

  constructor(private readonly nowMs: () => number) {}

  /** Over UDP, the next room's first view may overtake the notice. */
  ended(process: SimulatedProcess): void {
    this.waiting = this.waiting.filter((setback) => setback.process !== process)
    this.roomless.set(process, (this.roomless.get(process) ?? 0) + 1)
  }

  /** Whether the process is now seeing a new room. */
  seesAnother(process: SimulatedProcess): boolean {
    const ends = this.roomless.get(process) ?? 0
    if (ends > 0) this.roomless.set(process, ends - 1)
    return ends > 0
  }

  /** Records a loss notice. */
  lost(process: SimulatedProcess): void {
    const others = this.waiting.filter((setback) => setback.process !== process)
    if (others.length === this.waiting.length) this.notified.add(process)
    this.notifiedAtMs.set(process, this.nowMs())
    this.waiting = others
  }

  /** Records a rollback. */
  saw(process: SimulatedProcess, what: string): void {
    const nowMs = this.nowMs()
    const wasNotified = this.notified.delete(process) || this.notifiedAtMs.get(process) === nowMs
    if (!wasNotified) this.waiting.push({ process, what, sinceMs: nowMs })
  }

  /** Returns each rollback whose notice is overdue, once. */
  overdue(): ReadonlyArray<string> {
    if (this.waiting.length === 0) return []
    const now = this.nowMs()
    const overdue: Array<string> = []
    this.waiting = this.waiting.filter((setback) => {
      const { process, what } = setback
      if (!process.isUp) return false
      if (!process.process.isRunning) setback.sinceMs = now
      if (now - setback.sinceMs <= noticeWithinMs) return true
      overdue.push(`a client of ${process.name} saw ${what} without a notice`)
      return false
    })
    return overdue
  }
}
