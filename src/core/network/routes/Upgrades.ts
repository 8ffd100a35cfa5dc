/** Decides when the dialling side of a session negotiates another peer connection. Times are in milliseconds. */
import { backoffMs } from "../../data/Backoff.ts"

/** The pause between two attempts at a better route doubles from the first value to the second. */
const pauses = { firstMs: 5_000, maxMs: 120_000 }
/** A connection must be down for this long before it is replaced, since this node may only have been paused. */
const lostMs = 200
/** The minimum interval between the starts of two negotiations. */
const apartMs = 1_000

/** The best peer connection that is up. `turn` is `final` if one side hides its addresses. */
export type Best = "none" | "turn" | "final"

const ranks: { readonly [best in Best]: number } = { none: 0, turn: 1, final: 2 }

export class Upgrades {
  private best: Best = "none"
  private attempts = 0
  private dueAt = Infinity

  constructor(private startedAt: number) {}

  /** The network has changed, so earlier failures mean nothing. */
  reset(now: number): void {
    this.attempts = 0
    this.dueAt = now
  }

  /** Returns whether to start a negotiation now. `isCutOff` is true if no route at all works. */
  isDue(best: Best, isNegotiating: boolean, isCutOff: boolean, now: number): boolean {
    if (ranks[best] < ranks[this.best]) this.reset(now + lostMs)
    this.best = best
    if (best === "final") this.dueAt = Infinity
    if (isNegotiating || best === "final") return false
    if (this.dueAt === Infinity) {
      this.dueAt = now + backoffMs(pauses, this.attempts++)
    }
    if (isCutOff && this.dueAt > now + lostMs) this.reset(now + lostMs)
    if (now < this.dueAt || now - this.startedAt < apartMs) return false
    this.dueAt = Infinity
    this.startedAt = now
    return true
  }
}
