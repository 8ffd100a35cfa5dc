/** A set of an app's callbacks. */

export class Listeners<A> {
  private readonly all = new Set<{ readonly listener: (value: A) => void }>()

  get isEmpty(): boolean {
    return this.all.size === 0
  }

  add(listener: (value: A) => void): () => void {
    if (typeof listener !== "function") throw new TypeError("A listener must be a function.")
    const entry = { listener }
    this.all.add(entry)
    return () => void this.all.delete(entry)
  }

  /** A listener that throws disturbs neither the client nor the other listeners. */
  emit(value: A): void {
    for (const entry of Array.from(this.all)) {
      try {
        if (this.all.has(entry)) entry.listener(value)
      } catch (error) {
        ;(globalThis.reportError ?? console.error)(error)
      }
    }
  }
}
