/** Temporarily replaces object properties. */
export class Substitutes {
  private readonly undo: Array<() => void> = []

  /** Replaces a property until `restore` is called. */
  put(target: object, key: PropertyKey, value: unknown): void {
    const before = Object.getOwnPropertyDescriptor(target, key)
    Object.defineProperty(target, key, {
      value,
      configurable: true,
      enumerable: before?.enumerable ?? true,
      writable: true
    })
    this.undo.push(() => {
      if (before === undefined) Reflect.deleteProperty(target, key)
      else Reflect.defineProperty(target, key, before)
    })
  }

  /** Restores every original property, even if other code has changed it since. */
  restore(): void {
    for (let undo = this.undo.pop(); undo !== undefined; undo = this.undo.pop()) undo()
  }
}
