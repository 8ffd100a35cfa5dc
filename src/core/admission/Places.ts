/**
 * A fixed number of places that a few addresses cannot fill. An address may take another place only while it holds fewer
 * than are free: one address gets half of them, the next a quarter, and so on. When none is free, an address without a
 * place gets the newest place of the address that holds the most.
 */
export class Places<Holder> implements Iterable<Holder> {
  private readonly addresses = new Map<string, Array<Holder>>()
  private count = 0

  constructor(private readonly most: number) {}

  get size(): number {
    return this.count
  }

  /** Takes a place, or returns the limit that prevents it. `evicted` has lost its place to the new holder. */
  take(holder: Holder, address: string): "address" | "all" | { readonly evicted: Holder | null } {
    const own = this.addresses.get(address) ?? []
    let evicted: Holder | null = null
    if (own.length >= this.most - this.count) {
      if (own.length > 0) return "address"
      const largest = Array.from(this.addresses.values()).reduce((a, b) => b.length > a.length ? b : a, own)
      if (largest.length < 2) return "all"
      evicted = largest.pop()!
    } else this.count++
    own.push(holder)
    this.addresses.set(address, own)
    return { evicted }
  }

  /** Does nothing if the holder has no place. */
  leave(holder: Holder, address: string): void {
    const own = this.addresses.get(address) ?? []
    if (!own.includes(holder)) return
    own.splice(own.indexOf(holder), 1)
    this.count--
    if (own.length === 0) this.addresses.delete(address)
  }

  *[Symbol.iterator](): Iterator<Holder> {
    for (const holders of this.addresses.values()) yield* holders
  }
}
