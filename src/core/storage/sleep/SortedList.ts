/** Items in order of their keys, at most one for each key. Adding them in order takes constant time. */
export class SortedList<Key, Item extends Key = Key> {
  readonly items: Array<Item> = []

  constructor(private readonly compare: (a: Key, b: Key) => number) {}

  get(key: Key): Item | undefined {
    const item = this.items[this.positionAfter(key) - 1]
    return item !== undefined && this.compare(item, key) === 0 ? item : undefined
  }

  /** Its key must not be in the list. */
  add(item: Item): void {
    const at = this.positionAfter(item)
    if (at === this.items.length) this.items.push(item)
    else this.items.splice(at, 0, item)
  }

  delete(key: Key): void {
    if (this.get(key) !== undefined) this.items.splice(this.positionAfter(key) - 1, 1)
  }

  /** All items if `key` is null. The list must not change during the iteration. */
  *after(key: Key | null): Generator<Item> {
    for (let at = key === null ? 0 : this.positionAfter(key); at < this.items.length; at++) yield this.items[at]!
  }

  private positionAfter(key: Key): number {
    let high = this.items.length
    if (high === 0 || this.compare(this.items[high - 1]!, key) <= 0) return high
    for (let low = 0; low < high;) {
      const middle = (low + high) >>> 1
      if (this.compare(this.items[middle]!, key) <= 0) low = middle + 1
      else high = middle
    }
    return high
  }
}
