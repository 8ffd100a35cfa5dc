/** The leader changes that this node has seen, each with the time during which nothing could be committed here. */
import type { ReignCause, ReignRef } from "../../../protocol/Reign.ts"
import { type ReignChange, ReignHistory } from "./ReignHistory.ts"

/** Synchronous; times are monotonic milliseconds. */
export class CommittedReigns extends ReignHistory {
  private lostAtMs: number | null = null

  /** Records that there is no known host. `sinceMs` is when the last one was last heard. */
  lost(sinceMs: number): void {
    this.lostAtMs ??= sinceMs
  }

  /** Records that the previous host continues. */
  found(): void {
    this.lostAtMs = null
  }

  /** Records a committed reign. Returns the notice for clients, or null if this node is only replaying old entries. */
  began(reign: ReignRef, cause: ReignCause, nowMs: number): Omit<ReignChange, "nothingLost"> | null {
    const last = this.newest
    const failoverMs = last === undefined || this.lostAtMs === null ? null : nowMs - this.lostAtMs
    this.add(reign, cause, failoverMs)
    this.lostAtMs = null
    if (last === undefined || failoverMs === null) return null
    return { epoch: reign.epoch, cause, from: { epoch: last.epoch, host: last.host }, to: reign, failoverMs }
  }
}
