/**
 * Some platforms let the instances of a deploy reach the database but not each other, and stop the old ones only once the
 * new ones are ready. A new runner cannot join members that it does not hear, so it counts as ready while it waits for them
 * to leave. A runner that starts during a partition looks the same, which is why the wait has a limit.
 */
import type { Member } from "../../protocol/Registry.ts"

/** A runner that can reach the members has linked to one of them by now. */
const announceAfterMs = 2_000
/** By now, each member has seen the announcement or has lost its lease. */
const readyAfterMs = 5_000
/** The time to link to another new runner, which has joined first. */
const linkWithinMs = 5_000
export const handoverWithinMs = 300_000

export class Handover {
  /** The processes that were members when this runner first read the registry. */
  private old: ReadonlySet<string> | null = null
  private sinceMs = Infinity
  private overtakenAtMs = Infinity

  /** Call with each registry that is read from the storage, and those of its members that this runner does not hear. */
  read(members: ReadonlyArray<Member>, missing: ReadonlyArray<Member>, nowMs: number): void {
    if (this.old === null && members.length > 0) this.sinceMs = nowMs
    const old = this.old ??= new Set(members.map(({ process }) => process))
    if (members.some((one) => old.has(one.process) && !missing.includes(one))) this.end()
    const isOvertaken = missing.some(({ process }) => !old.has(process))
    this.overtakenAtMs = isOvertaken ? Math.min(this.overtakenAtMs, nowMs) : Infinity
  }

  /** A member that is unreachable after this call is a fault. */
  end(): void {
    this.old = new Set()
    this.sinceMs = Infinity
  }

  /** Whether challenges tell this member that a successor is waiting. */
  awaits({ process }: Member, nowMs: number): boolean {
    return this.hasWaited(announceAfterMs, nowMs) && this.old!.has(process)
  }

  /** Whether this runner waits only for members that were there before it, and that it has never heard. */
  isPending(nowMs: number): boolean {
    return this.hasWaited(readyAfterMs, nowMs) && nowMs - this.overtakenAtMs < linkWithinMs
  }

  private hasWaited(ms: number, nowMs: number): boolean {
    return nowMs - this.sinceMs >= ms && nowMs - this.sinceMs < handoverWithinMs
  }
}
