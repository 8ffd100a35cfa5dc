/**
 * Learns where an object bounces. Two samples with opposite velocities on an axis determine the turning point between
 * them. If two of the last three turning points agree, there is a wall. An object that turns anywhere, such as a
 * player, gets no walls.
 */
const agreeWithin = 4
const kept = 3

/** The wall at one end of an axis. */
class Side {
  private turns: Array<number> = []
  wall: number | null = null

  turned(at: number): void {
    this.turns = [at, ...this.turns].slice(0, kept)
    this.wall = null
    for (let i = 0; i < this.turns.length; i++) {
      for (let j = i + 1; j < this.turns.length; j++) {
        if (this.wall === null && Math.abs(this.turns[i]! - this.turns[j]!) <= agreeWithin) {
          this.wall = (this.turns[i]! + this.turns[j]!) / 2
        }
      }
    }
  }

  /** Forgets the wall, because the object was seen beyond it. */
  passed(): void {
    this.turns = []
    this.wall = null
  }
}

export class Walls {
  private readonly low = new Side()
  private readonly high = new Side()

  /** `told` gives walls that are known in advance. They are never relearned. */
  constructor(private readonly told: readonly [low: number, high: number] | null = null) {}

  /** Speeds in units per millisecond. */
  learn(a: number, speedA: number, b: number, speedB: number, passedMs: number): void {
    if (this.told !== null) return
    if (this.low.wall !== null && b < this.low.wall - agreeWithin) this.low.passed()
    if (this.high.wall !== null && b > this.high.wall + agreeWithin) this.high.passed()
    // A bounce reverses the velocity and keeps the speed.
    if (speedA * speedB >= 0 || Math.abs(speedA + speedB) > 0.1 * Math.abs(speedA)) return
    const way = Math.abs(speedA) * passedMs
    if (Math.abs(a - b) > way) return
    if (speedA > 0) this.high.turned((a + b + way) / 2)
    else this.low.turned((a + b - way) / 2)
  }

  /** Reflects `value`, a position extrapolated from `from`, off the walls. */
  folded(from: number, value: number): number {
    const low = Math.min(this.told?.[0] ?? this.low.wall ?? -Infinity, from)
    const high = Math.max(this.told?.[1] ?? this.high.wall ?? Infinity, from)
    let at = value
    if (high - low >= agreeWithin) {
      // Each reflection accounts for one crossing. Beyond 16 the estimate is useless anyway.
      for (let folds = 0; folds < 16 && (at < low || at > high); folds++) at = at > high ? 2 * high - at : 2 * low - at
    }
    return Math.min(high, Math.max(low, at))
  }
}
