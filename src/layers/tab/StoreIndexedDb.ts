/** `Store` in an IndexedDB database. */
import { Effect } from "effect"
import type { Database } from "./SavedStore.ts"
import { endOf, type Store } from "./Store.ts"

const table = "entries"

const attempt = <A>(run: (resolve: (value: A) => void, reject: (error: unknown) => void) => void) =>
  Effect.tryPromise({
    try: () => new Promise<A>(run),
    catch: (error) => new Error(`The browser's storage failed: ${error}`)
  })

const storeOf = (database: IDBDatabase): Store => {
  /** `act` makes the requests, and returns a function that reads their results. */
  const transact = <A>(
    mode: IDBTransactionMode,
    durability: IDBTransactionDurability,
    act: (entries: IDBObjectStore) => () => A
  ) =>
    attempt<A>((resolve, reject) => {
      const transaction = database.transaction(table, mode, { durability })
      const result = act(transaction.objectStore(table))
      transaction.addEventListener("complete", () => resolve(result()))
      transaction.addEventListener("abort", () => reject(transaction.error))
      transaction.commit()
    })
  return {
    read: (prefix) =>
      transact("readonly", "default", (entries) => {
        const range = IDBKeyRange.bound(prefix, endOf(prefix))
        const keys = entries.getAllKeys(range)
        const values = entries.getAll(range)
        return () => keys.result.map((key, at) => [key as string, values.result[at]] as const)
      }),
    write: (changes, isSynced) =>
      transact("readwrite", isSynced ? "strict" : "relaxed", (entries) => {
        for (const change of changes) {
          if (change._tag === "put") entries.put(change.value, change.key)
          else entries.delete(IDBKeyRange.bound(change.from, change.to))
        }
        return () => {}
      })
  }
}

const connectionTo = (database: IDBDatabase): Database => {
  let isOpen = true
  const close = (): void => {
    isOpen = false
    database.close()
  }
  for (const type of ["close", "versionchange"]) database.addEventListener(type, close)
  return { ...storeOf(database), isOpen: () => isOpen, close }
}

/** Opens the database, creating it if necessary. */
export const open = (name: string): Effect.Effect<Database, Error> =>
  attempt<Database>((resolve, reject) => {
    const request = indexedDB.open(name, 1)
    request.addEventListener("upgradeneeded", () => request.result.createObjectStore(table))
    request.addEventListener("success", () => resolve(connectionTo(request.result)))
    request.addEventListener("error", () => reject(request.error))
  })
