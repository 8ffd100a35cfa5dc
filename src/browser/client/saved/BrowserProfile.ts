/** What the tabs of one origin share in a browser. A simulation replaces it. */
import { type Clock, systemClock } from "../../webrtc/Clock.ts"
import { acquire, isHeld } from "../tab/Locks.ts"
import { type Backup, DurableStorage, type Entry } from "./DurableStorage.ts"

const backupDatabase = "hostless-index"
const backupTable = "entries"

const openBackup = (): Promise<IDBDatabase> =>
  new Promise((resolve, reject) => {
    const request = indexedDB.open(backupDatabase, 1)
    request.addEventListener("upgradeneeded", () => request.result.createObjectStore(backupTable))
    request.addEventListener("success", () => resolve(request.result))
    request.addEventListener("error", () => reject(request.error))
  })

const transact = async <A>(mode: IDBTransactionMode, act: (store: IDBObjectStore) => A): Promise<A> => {
  const database = await openBackup()
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(backupTable, mode, { durability: "strict" })
    const result = act(transaction.objectStore(backupTable))
    transaction.addEventListener("complete", () => resolve(result))
    transaction.addEventListener("abort", () => reject(transaction.error))
    // A tab that is frozen with an open transaction would block the other tabs.
    transaction.commit()
    database.close()
  })
}

/** A `Backup` in IndexedDB. Each transaction has its own connection, because browsers close those of background tabs. */
const backupIndexedDb: Backup = {
  read: async () => (await transact("readonly", (store): IDBRequest<Array<Entry>> => store.getAll())).result,
  write: (entries, expired) =>
    transact("readwrite", (store) => {
      for (const key of expired) store.delete(key)
      for (const entry of entries) store.put(entry, entry.key)
    })
}

export interface BrowserProfile {
  readonly clock: Clock
  readonly durable: DurableStorage
  readonly deleteDatabase: (name: string) => void
  readonly lock: typeof acquire
  readonly isLocked: typeof isHeld
}

/** The shell and an app each have a copy of this module, and must see each other's writes. */
const storageKey = Symbol.for("hostless.storage")

const sharedStorage = (): DurableStorage => {
  const shared = globalThis as { [storageKey]?: DurableStorage }
  shared[storageKey] ??= new DurableStorage(() => localStorage, backupIndexedDb, systemClock)
  return shared[storageKey]
}

export const browserProfile = (): BrowserProfile => ({
  clock: systemClock,
  durable: sharedStorage(),
  deleteDatabase: (name) => void indexedDB.deleteDatabase(name),
  lock: acquire,
  isLocked: isHeld
})

/** Null outside a browser. */
export const profileOrNone = (): BrowserProfile | null =>
  "indexedDB" in (globalThis.window ?? {}) ? browserProfile() : null

/** Deletes the entries and the database with this name. Resolves to false if a tab is using them. */
export const erase = async ({ deleteDatabase, durable, lock }: BrowserProfile, name: string): Promise<boolean> => {
  const release = await lock(name, 0, () => {})
  if (release === null) return false
  try {
    for (const key of durable.keys()) if (key.startsWith(name)) durable.set(key, null)
    deleteDatabase(name)
    return true
  } finally {
    release()
  }
}
