/**
 * A rate limit per event kind. Of the events above the limit, only the newest is held and released when its turn comes.
 * Clients apply it to themselves, and the relay applies it to clients that do not.
 */
interface Turn<A> {
  nextAtMs: number
  held: { readonly value: A } | null
}

export class KindGate<A> {
  private readonly turns = new Map<string, Turn<A>>()

  /** Kinds beyond `kindsMax` are refused. `perSecond` can be changed at any time. */
  constructor(private readonly kindsMax: number, public perSecond: number) {}

  /**
   * Returns true if the value can be sent now, false if it is held (replacing any held value), and null if there are
   * too many kinds.
   */
  offer(kind: string, value: A, nowMs: number): boolean | null {
    let turn = this.turns.get(kind)
    if (turn === undefined) {
      if (this.turns.size >= this.kindsMax) this.forget(nowMs)
      if (this.turns.size >= this.kindsMax) return null
      turn = { nextAtMs: nowMs, held: null }
      this.turns.set(kind, turn)
    }
    if (turn.held === null && nowMs >= turn.nextAtMs) {
      turn.nextAtMs = this.next(turn.nextAtMs, nowMs)
      return true
    }
    turn.held = { value }
    return false
  }

  /** Releases the held values that are due. */
  due(nowMs: number): ReadonlyArray<{ readonly kind: string; readonly value: A }> {
    const due: Array<{ readonly kind: string; readonly value: A }> = []
    for (const [kind, turn] of this.turns) {
      if (turn.held === null || nowMs < turn.nextAtMs) continue
      due.push({ kind, value: turn.held.value })
      turn.held = null
      turn.nextAtMs = this.next(turn.nextAtMs, nowMs)
    }
    return due
  }

  /** When the next held value is due, or null if none is held. */
  get nextDueMs(): number | null {
    let earliest: number | null = null
    for (const { held, nextAtMs } of this.turns.values()) {
      if (held !== null && (earliest === null || nextAtMs < earliest)) earliest = nextAtMs
    }
    return earliest
  }

  /** Schedules from the due time rather than from now, so that a slightly late timer does not lower the rate. */
  private next(dueMs: number, nowMs: number): number {
    const periodMs = 1000 / this.perSecond
    return Math.max(dueMs + periodMs, nowMs + periodMs / 2)
  }

  private forget(nowMs: number): void {
    for (const [kind, { held, nextAtMs }] of this.turns) {
      if (held === null && nextAtMs < nowMs) this.turns.delete(kind)
    }
  }
}
