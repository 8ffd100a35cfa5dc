/** A `Backup` in IndexedDB. Each transaction has its own connection, because browsers close those of background tabs. */
import type { Backup, Entry } from "./DurableStorage.ts"

const [name, table] = ["hostless-index", "entries"]

const open = (): Promise<IDBDatabase> =>
  new Promise((resolve, reject) => {
    const request = indexedDB.open(name, 1)
    request.addEventListener("upgradeneeded", () => request.result.createObjectStore(table))
    request.addEventListener("success", () => resolve(request.result))
    request.addEventListener("error", () => reject(request.error))
  })

const transact = async <A>(mode: IDBTransactionMode, act: (store: IDBObjectStore) => A): Promise<A> => {
  const database = await open()
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(table, mode, { durability: "strict" })
    const result = act(transaction.objectStore(table))
    transaction.addEventListener("complete", () => resolve(result))
    transaction.addEventListener("abort", () => reject(transaction.error))
    // A tab that is frozen with an open transaction would block the other tabs.
    transaction.commit()
    database.close()
  })
}

export const backupIndexedDb: Backup = {
  read: async () => (await transact("readonly", (store): IDBRequest<Array<Entry>> => store.getAll())).result,
  write: (entries, expired) =>
    transact("readwrite", (store) => {
      for (const key of expired) store.delete(key)
      for (const entry of entries) store.put(entry, entry.key)
    })
}
