/** What the tabs of one browser profile share: `localStorage`, locks and databases. */
import { Effect } from "effect"
import type { Database } from "../../src/layers/tab/SavedStore.ts"
import { inMemory, type Store } from "../../src/layers/tab/Store.ts"

export class WebStorage {
  constructor(readonly items = new Map<string, string>()) {}

  get length() {
    return this.items.size
  }
  key = (at: number) => [...this.items.keys()][at] ?? null
  getItem = (key: string) => this.items.get(key) ?? null
  setItem = (key: string, value: string) => void this.items.set(key, value)
  removeItem = (key: string) => void this.items.delete(key)
}

const writeMs = 3

export class Browser {
  readonly local = new WebStorage()
  readonly databases = new Map<string, Store>()
  /** The holder of each lock. */
  readonly locks = new Map<string, object>()
  isFull = false
  private readonly connections = new Set<Database>()

  constructor(readonly name: string) {}

  get slots() {
    const all = [...this.local.items].filter(([key]) => /^hostless-node-\w+$/.test(key))
    return all.filter(([, record]) => JSON.parse(record).isLeft !== true).map(([key]) => key)
  }

  /** As Safari does with a background tab. */
  closeDatabases() {
    this.connections.clear()
  }

  clear() {
    this.local.items.clear()
    this.databases.clear()
    this.closeDatabases()
  }

  open = (name: string): Effect.Effect<Database, Error> =>
    Effect.delay(
      Effect.sync(() => {
        const store = this.databases.get(name) ?? inMemory()
        this.databases.set(name, store)
        const attempt = <A>(task: Effect.Effect<A, Error>, needsSpace: boolean) =>
          Effect.delay(
            Effect.suspend(() =>
              !database.isOpen()
                ? Effect.fail(new Error("InvalidStateError"))
                : needsSpace && this.isFull
                ? Effect.fail(new Error("QuotaExceededError"))
                : task
            ),
            writeMs
          )
        const database: Database = {
          read: (prefix) => attempt(Effect.map(store.read(prefix), (entries) => structuredClone(entries)), false),
          write: (changes, isSynced) => attempt(store.write(structuredClone(changes), isSynced), true),
          isOpen: () => this.connections.has(database),
          close: () => void this.connections.delete(database)
        }
        this.connections.add(database)
        return database
      }),
      writeMs
    )
}
