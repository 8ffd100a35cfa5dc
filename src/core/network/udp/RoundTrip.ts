/**
 * Estimates the round-trip time and the retransmission timeout (RFC 6298), with bounds suited to a LAN. Every data
 * packet has a unique number, so no sample is ambiguous.
 */
import { backoffMs } from "../../data/Backoff.ts"

/** The minimum, maximum and initial timeout. RFC 6298 uses 1 s for the minimum and the initial value. */
export const timeoutMsMin = 20
export const timeoutMsMax = 500
export const timeoutMsFirst = 100

const gain = 1 / 8
const varianceGain = 1 / 4
const reorderingMax = 8
/** The rate, per sample, at which the reordering allowance decays. */
const reorderingDecay = 1 / 512
/** The timer granularity. */
const granularityMs = 1

export class RoundTrip {
  /** Null before the first sample. */
  smoothedMs: number | null = null
  private varianceMs = 0
  /** The multiplier for the reordering allowance. */
  private reordering = 1

  sample(ms: number): void {
    this.reordering += (1 - this.reordering) * reorderingDecay
    if (this.smoothedMs === null) {
      this.smoothedMs = ms
      this.varianceMs = ms / 2
      return
    }
    this.varianceMs += varianceGain * (Math.abs(this.smoothedMs - ms) - this.varianceMs)
    this.smoothedMs += gain * (ms - this.smoothedMs)
  }

  /** Records that a packet declared lost had only been reordered. */
  overtaken(): void {
    this.reordering = Math.min(reorderingMax, this.reordering + 1)
  }

  /** The retransmission timeout after `backoff` consecutive timeouts. */
  timeoutMs(backoff: number): number {
    const ms = this.smoothedMs === null
      ? timeoutMsFirst
      : Math.max(timeoutMsMin, this.smoothedMs + Math.max(granularityMs, 4 * this.varianceMs))
    return backoffMs({ firstMs: ms, maxMs: timeoutMsMax }, backoff)
  }

  /**
   * How long after sending a packet counts as lost once a later one is acknowledged. This is the time threshold of RFC
   * 8985 and RFC 9002, and it grows when reordering is mistaken for loss.
   */
  get reorderingMs(): number {
    const { smoothedMs, varianceMs } = this
    if (smoothedMs === null) return timeoutMsFirst
    return smoothedMs + this.reordering * Math.max(granularityMs, smoothedMs / 8, varianceMs)
  }
}
