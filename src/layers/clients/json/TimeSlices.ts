/**
 * Runs the work of a node's JSON clients in order, and lets the node's timers and sockets in between. A message to thousands of
 * them would otherwise stall the node. Its rooms would then log the lost time, which is another message to all of them.
 */
import type { Clock } from "../../../browser/webrtc/Clock.ts"

const sliceMs = 10

interface Waiting {
  readonly task: () => void
  next: Waiting | null
}

export class TimeSlices {
  private last: Waiting | null = null
  /** The time that tasks have taken since the last break. */
  private spentMs = 0

  constructor(private readonly clock: Pick<Clock, "after" | "nowMs">) {}

  /** The task must not throw. */
  add(task: () => void): void {
    const waiting: Waiting = { task, next: null }
    if (this.last === null) this.schedule(waiting)
    else this.last.next = waiting
    this.last = waiting
  }

  private schedule(waiting: Waiting): void {
    if (this.spentMs < sliceMs) return queueMicrotask(() => this.run(waiting))
    this.spentMs = 0
    this.clock.after(0, () => this.run(waiting))
  }

  private run(waiting: Waiting): void {
    const beganMs = this.clock.nowMs()
    waiting.task()
    this.spentMs += this.clock.nowMs() - beganMs
    if (waiting.next === null) this.last = null
    else this.schedule(waiting.next)
  }
}
