/** Tracks how long conditions have held, so that a failover or a short pause is not reported as a problem. */
export class ConditionTimer<Key> {
  private sinceMs = new Map<Key, number>()
  private lasting = new Set<Key>()

  constructor(private readonly afterMs: number) {}

  has(key: Key): boolean {
    return this.lasting.has(key)
  }

  /** Takes the conditions that hold now. Returns those that have just lasted `afterMs`, and those of them that ended. */
  look(holding: ReadonlyArray<Key>, nowMs: number): { began: ReadonlyArray<Key>; ended: ReadonlyArray<Key> } {
    const before = this.lasting
    this.sinceMs = new Map(holding.map((key) => [key, this.sinceMs.get(key) ?? nowMs]))
    this.lasting = new Set(holding.filter((key) => nowMs - this.sinceMs.get(key)! >= this.afterMs))
    return {
      began: [...this.lasting].filter((key) => !before.has(key)),
      ended: [...before].filter((key) => !this.lasting.has(key))
    }
  }
}
