/** Lets the tasks that only concern peers rest while a node has none. Each wake-up costs as much as a room's tick. */
import { Effect } from "effect"

/** Peers that start together, or restart, link within this time. */
const aloneAfterMs = 5_000
export const restMs = 1_000

export class Solitude {
  private readonly linked = Effect.unsafeMakeLatch(false)
  /** Null while there are peers. */
  private sinceMs: number | null

  constructor(private readonly nowMs: () => number) {
    this.sinceMs = nowMs()
  }

  /** Call whenever a link has opened or closed. */
  count(peers: number): void {
    this.sinceMs = peers > 0 ? null : this.sinceMs ?? this.nowMs()
    if (peers > 0) this.linked.unsafeOpen()
    else this.linked.unsafeClose()
  }

  /** Waits for a second, or until a peer links. Null unless the node has been alone for a while. */
  readonly rest = (): Effect.Effect<void> | null =>
    this.sinceMs === null || this.nowMs() - this.sinceMs < aloneAfterMs
      ? null
      : Effect.timeoutOption(this.linked.await, restMs)
}
