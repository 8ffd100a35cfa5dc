/** What the tabs of one browser profile share: `localStorage`, locks and databases. */
import { Effect } from "effect"
import type { BrowserProfile } from "../../../../src/browser/client/saved/BrowserProfile.ts"
import { DurableStorage, type Entry } from "../../../../src/browser/client/saved/DurableStorage.ts"
import { type Clock, sleep } from "../../../../src/browser/webrtc/Clock.ts"
import type { Database } from "../../../../src/layers/tab/SavedStore.ts"
import { inMemory, type Store } from "../../../../src/layers/tab/Store.ts"
import type { NodeLocks } from "../../../../src/services/tab/Pairing.ts"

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
  readonly backup = new Map<string, Entry>()
  /** The holder of each lock. */
  readonly locks = new Map<string, object>()
  isFull = false
  /** Lets days pass without simulating them. */
  aheadMs = 0
  private readonly connections = new Set<Database>()

  constructor(readonly name: string) {}

  get slots() {
    const all = [...this.local.items].filter(([key]) => /^hostless-node-\w+$/.test(key))
    return all.filter(([, record]) => JSON.parse(record).isLeft !== true).map(([key]) => key)
  }

  /** The ids of the pairs that this browser's tabs belong to. */
  get pairs() {
    const records = [...this.databases.values()].flatMap((store) => Effect.runSync(store.read("pair")))
    return new Set(records.flatMap(([, record]) => (record as { id?: string }).id ?? []))
  }

  /** As Safari does with a background tab. */
  closeDatabases() {
    this.connections.clear()
  }

  clear() {
    this.local.items.clear()
    this.databases.clear()
    this.backup.clear()
    this.closeDatabases()
  }

  /** What one tab sees of this browser. Its locks last until `release(holder)`. */
  profile(clock: Clock, holder: object): BrowserProfile {
    const { backup, locks } = this
    const write = async (entries: ReadonlyArray<Entry>, expired: ReadonlyArray<string>) => {
      await sleep(clock, writeMs)
      if (this.isFull) throw new Error("QuotaExceededError")
      for (const key of expired) backup.delete(key)
      for (const entry of entries) backup.set(entry.key, entry)
    }
    return {
      clock,
      durable: new DurableStorage(() => this.local, { read: async () => [...backup.values()], write }, clock),
      deleteDatabase: (name) => void this.databases.delete(name),
      isLocked: async (name) => locks.has(name),
      lock: async (name, waitMs) => {
        const endMs = clock.nowMs() + waitMs
        do await sleep(clock, 5)
        while (locks.has(name) && clock.nowMs() < endMs)
        if (locks.has(name)) return null
        locks.set(name, holder)
        return () => void locks.delete(name)
      }
    }
  }

  nodeLocks(holder: object): NodeLocks {
    const { locks } = this
    return {
      hold: (self) =>
        Effect.acquireRelease(Effect.sync(() => locks.set(self, holder)), () => Effect.sync(() => locks.delete(self))),
      death: (peer) =>
        Effect.suspend(() =>
          locks.has(peer)
            ? Effect.asVoid(Effect.repeat(Effect.sleep(50), { while: () => locks.has(peer) }))
            : Effect.never
        )
    }
  }

  release(holder: object) {
    for (const [name, one] of this.locks) if (one === holder) this.locks.delete(name)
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
