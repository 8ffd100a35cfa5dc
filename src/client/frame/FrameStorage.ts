/** Frames of one origin share their storage, so an app would take them all for one player. This separates them. */

/** The entries of `backing` whose names begin with `prefix`. Like any `Storage`, it also has them as properties. */
const partOf = (backing: Storage, prefix: string): Storage => {
  const names = (): Array<string> =>
    Object.keys(backing).filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length))
  const part: Storage = {
    get length() {
      return names().length
    },
    key: (index) => names()[index] ?? null,
    getItem: (name) => backing.getItem(prefix + name),
    setItem: (name, value) => backing.setItem(prefix + name, value),
    removeItem: (name) => backing.removeItem(prefix + name),
    clear: () => names().forEach(part.removeItem)
  }
  const read = (name: string | symbol): string | undefined => part.getItem(String(name)) ?? undefined
  return new Proxy(part, {
    get: (_, name) => name in part ? Reflect.get(part, name) : read(name),
    has: (_, name) => name in part || read(name) !== undefined,
    set: (_, name, value) => Reflect.set(backing, prefix + String(name), value),
    deleteProperty: (_, name) => Reflect.deleteProperty(backing, prefix + String(name)),
    ownKeys: names,
    getOwnPropertyDescriptor: (_, name) => Reflect.getOwnPropertyDescriptor(backing, prefix + String(name)),
    getPrototypeOf: () => Storage.prototype
  })
}

export const separate = (id: string): void => {
  const prefix = `hostless-frame:${id}:`
  // Both storages end with the inspector's tab.
  const backing = sessionStorage
  for (const name of ["localStorage", "sessionStorage"]) {
    Object.defineProperty(window, name, { configurable: true, value: partOf(backing, `${prefix}${name}:`) })
  }
  for (const method of ["open", "deleteDatabase"] as const) {
    const original: IDBFactory["open"] = indexedDB[method].bind(indexedDB)
    indexedDB[method] = (name: string, version?: number) => original(prefix + name, version)
  }
  window.BroadcastChannel = class extends BroadcastChannel {
    constructor(name: string) {
      super(prefix + name)
    }
  }
}
