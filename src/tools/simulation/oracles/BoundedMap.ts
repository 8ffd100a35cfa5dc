/** A map that keeps only its newest entries: at least `least`, and at most twice as many. */
export class BoundedMap<A> {
  private newer = new Map<string, A>()
  private older = new Map<string, A>()

  constructor(private readonly least: number) {}

  get(key: string): A | undefined {
    return this.newer.get(key) ?? this.older.get(key)
  }

  set(key: string, value: A): void {
    if (this.newer.size >= this.least) {
      this.older = this.newer
      this.newer = new Map()
    }
    this.newer.set(key, value)
  }
}
