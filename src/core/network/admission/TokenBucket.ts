/** A token bucket (see RFC 2697) that refills at `perSecond` up to a capacity of `most`. */
export class TokenBucket {
  private tokens: number
  private atMs: number

  constructor(private readonly perSecond: number, private readonly most: number, nowMs: number) {
    this.tokens = most
    this.atMs = nowMs
  }

  /** Takes tokens if there are enough. */
  take(cost: number, nowMs: number): boolean {
    const passed = Math.max(0, nowMs - this.atMs)
    this.tokens = Math.min(this.most, this.tokens + (passed / 1000) * this.perSecond)
    this.atMs = nowMs
    if (this.tokens < cost) return false
    this.tokens -= cost
    return true
  }

  /** Returns tokens that have just been taken. */
  refund(cost: number): void {
    this.tokens += cost
  }
}
