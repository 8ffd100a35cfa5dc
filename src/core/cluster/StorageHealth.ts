/**
 * Judges a storage's reads and writes separately, from the outcomes of requests. Times are monotonic milliseconds.
 *
 * A storage can fail in part: it may read but not write, or write one table but not another. So each operation has its
 * own record, and the success of one does not hide the failure of another.
 */

export type Operation = "registry" | "journal" | "commit" | "append" | "probe"
export type Access = "read" | "write"

/** Why reads and writes fail, or null if they work. */
export type StorageProblems = Readonly<Record<Access, string | null>>

export const accessOf: Record<Operation, Access> = {
  registry: "read",
  journal: "read",
  commit: "write",
  append: "write",
  probe: "write"
}

/** Failures that end sooner than this are not a problem. */
const graceMs = 1_000
/** A failed operation that is not retried within this time is forgotten, once a similar one has succeeded. */
const forgetAfterMs = 2_000

/** Consecutive failures of one operation. */
interface Streak {
  readonly firstAskedMs: number
  readonly lastFailedMs: number
  readonly cause: string
  readonly isProblem: boolean
}

export class StorageHealth {
  private readonly streaks = new Map<Operation, Streak>()
  private readonly inFlight = new Map<Operation, number>()
  /** When each operation's newest successful request was sent. */
  private readonly workedMs = new Map<Operation, number>()
  private readonly answeredMs: Record<Access, number> = { read: -Infinity, write: -Infinity }

  /** Call before each request, and call `settled` once it has succeeded, failed or been abandoned. */
  asked(operation: Operation): void {
    this.inFlight.set(operation, (this.inFlight.get(operation) ?? 0) + 1)
  }

  settled(operation: Operation): void {
    this.inFlight.set(operation, this.inFlight.get(operation)! - 1)
  }

  succeeded(operation: Operation, askedMs: number, nowMs: number): void {
    this.workedMs.set(operation, Math.max(askedMs, this.workedMs.get(operation) ?? askedMs))
    this.answeredMs[accessOf[operation]] = nowMs
    this.streaks.delete(operation)
    for (const [other, { lastFailedMs }] of this.streaks) {
      const isStale = nowMs - lastFailedMs >= forgetAfterMs && this.inFlight.get(other) === 0
      if (isStale && accessOf[other] === accessOf[operation]) this.streaks.delete(other)
    }
  }

  failed(operation: Operation, askedMs: number, nowMs: number, cause: string): void {
    if (askedMs < (this.workedMs.get(operation) ?? askedMs)) return
    const before = this.streaks.get(operation)
    const firstAskedMs = before?.firstAskedMs ?? askedMs
    // A single request that times out while others succeed was merely lost.
    const isConfirmed = before !== undefined || this.answeredMs[accessOf[operation]] <= askedMs
    const isProblem = isConfirmed && nowMs - firstAskedMs >= graceMs
    this.streaks.set(operation, { firstAskedMs, lastFailedMs: nowMs, cause, isProblem })
  }

  /** When this operation last failed, if its failures are a problem. */
  failingAtMs(operation: Operation): number | null {
    const streak = this.streaks.get(operation)
    return streak?.isProblem ? streak.lastFailedMs : null
  }

  /** When this operation's newest successful request was sent. */
  workedAtMs(operation: Operation): number {
    return this.workedMs.get(operation) ?? -Infinity
  }

  /** When a request of this kind last succeeded. */
  answeredAtMs(access: Access): number {
    return this.answeredMs[access]
  }

  /** The cause of the longest-lasting problem with this kind of request, or null. */
  problem(access: Access): string | null {
    for (const [operation, { cause, isProblem }] of this.streaks) {
      if (isProblem && accessOf[operation] === access) return cause
    }
    return null
  }
}
