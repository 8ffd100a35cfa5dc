/** A queue with one deadline for each key, so that nothing has to scan the keys that are not due. A binary heap. */

interface Entry<K> {
  readonly key: K
  at: number
  /** Its place in the heap. */
  index: number
}

export class Deadlines<K> {
  private readonly heap: Array<Entry<K>> = []
  private readonly entries = new Map<K, Entry<K>>()

  /** The earliest deadline, or infinity. */
  get next(): number {
    return this.heap[0]?.at ?? Infinity
  }

  /** A deadline of infinity is never due. */
  set(key: K, at: number): void {
    const known = this.entries.get(key)
    const entry = known ?? { key, at, index: this.heap.length }
    if (known === undefined) this.entries.set(key, entry)
    entry.at = at
    this.place(entry, entry.index)
  }

  /** Like `set`, but never postpones a deadline. */
  advance(key: K, at: number): void {
    if (at < (this.entries.get(key)?.at ?? Infinity)) this.set(key, at)
  }

  delete(key: K): void {
    const entry = this.entries.get(key)
    if (entry === undefined) return
    this.entries.delete(key)
    const last = this.heap.pop()!
    if (last !== entry) this.place(last, entry.index)
  }

  /** Removes and returns the keys that are due, earliest first. */
  takeDue(now: number): Array<K> {
    const due: Array<K> = []
    for (let first = this.heap[0]; first !== undefined && first.at <= now; first = this.heap[0]) {
      due.push(first.key)
      this.delete(first.key)
    }
    return due
  }

  /** Puts the entry into the gap at `from`, or as far above or below it as the order requires. */
  private place(entry: Entry<K>, from: number): void {
    const { heap } = this
    let gap = from
    const fillFrom = (index: number): number => {
      heap[gap] = heap[index]!
      heap[gap]!.index = gap
      return index
    }
    while (gap > 0 && heap[(gap - 1) >> 1]!.at > entry.at) gap = fillFrom((gap - 1) >> 1)
    for (let left = 2 * gap + 1; left < heap.length; left = 2 * gap + 1) {
      const child = left + 1 < heap.length && heap[left + 1]!.at < heap[left]!.at ? left + 1 : left
      if (heap[child]!.at >= entry.at) break
      gap = fillFrom(child)
    }
    heap[gap] = entry
    entry.index = gap
  }
}
