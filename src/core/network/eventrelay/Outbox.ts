/**
 * The send queue of a slow reader. Only the newest entry per key is kept, so a reader that catches up sees the current
 * state rather than the backlog. The caller bounds it by `bytes`.
 */
export class Outbox {
  private readonly waiting = new Map<string | number, Uint8Array>()
  private unkeyed = 0
  /** The total size of the queued entries. */
  bytes = 0
  /** The number of entries replaced by newer ones so far. */
  conflated = 0

  get isEmpty(): boolean {
    return this.waiting.size === 0
  }

  /** Appends an entry and removes any queued entry with the same key. */
  put(key: string | null, body: Uint8Array): void {
    const name = key ?? this.unkeyed++
    const older = this.waiting.get(name)
    if (older !== undefined) {
      this.waiting.delete(name)
      this.bytes -= older.length
      this.conflated++
    }
    this.waiting.set(name, body)
    this.bytes += body.length
  }

  /** Removes entries from the front, up to `bytesMax` in total but always at least one if any is queued. */
  take(bytesMax: number): ReadonlyArray<Uint8Array> {
    const taken: Array<Uint8Array> = []
    let bytes = 0
    for (const [name, body] of this.waiting) {
      if (taken.length > 0 && bytes + body.length > bytesMax) break
      bytes += body.length
      taken.push(body)
      this.waiting.delete(name)
    }
    this.bytes -= bytes
    return taken
  }

  clear(): void {
    this.waiting.clear()
    this.bytes = 0
  }
}
