/** Copies a site's IndexedDB and localStorage out of a browser and back, without using the product's own readers. */
import type { Page } from "playwright-core"
import { jsonFields } from "./layout.ts"

export interface Database {
  readonly name: string
  readonly version: number
  /** The keys and values of each object store. Bytes are stored as `{ $bytes: BASE64 }`. */
  readonly stores: Readonly<Record<string, ReadonlyArray<readonly [key: string, value: unknown]>>>
}

export interface BrowserStorage {
  readonly local: Readonly<Record<string, string>>
  readonly databases: ReadonlyArray<Database>
}

export const dump = async (page: Page): Promise<BrowserStorage> =>
  JSON.parse(
    await page.evaluate(async () => {
      const result = <A>(request: IDBRequest<A>) =>
        new Promise<A>((resolve, reject) => {
          request.addEventListener("success", () => resolve(request.result))
          request.addEventListener("error", () => reject(request.error))
        })
      const databases = []
      for (const { name } of await indexedDB.databases()) {
        const database = await result(indexedDB.open(name!))
        const tables = [...database.objectStoreNames]
        const transaction = database.transaction(tables)
        const stores = await Promise.all(tables.map(async (table) => {
          const store = transaction.objectStore(table)
          const [keys, values] = await Promise.all([result(store.getAllKeys()), result(store.getAll())])
          return [table, keys.map((key, at) => [key, values[at]])]
        }))
        databases.push({ name, version: database.version, stores: Object.fromEntries(stores) })
        database.close()
      }
      return JSON.stringify({ local: { ...localStorage }, databases }, (key, value) => {
        if (value instanceof Uint8Array) return { $bytes: btoa(String.fromCharCode(...value)) }
        if (value === Object(value) && ![Array, Object].includes(value.constructor)) {
          throw new Error(`Cannot copy the ${value.constructor.name} in "${key}".`)
        }
        return value
      })
    })
  )

export const restore = (page: Page, storage: BrowserStorage): Promise<void> =>
  page.evaluate(async (text) => {
    const { databases, local }: BrowserStorage = JSON.parse(
      text,
      (_, value) => value?.$bytes === undefined ? value : Uint8Array.from(atob(value.$bytes), (c) => c.charCodeAt(0))
    )
    for (const [key, value] of Object.entries(local)) localStorage.setItem(key, value)
    for (const { name, stores, version } of databases) {
      await new Promise((resolve, reject) => {
        const request = indexedDB.open(name, version)
        request.addEventListener("upgradeneeded", () => {
          for (const [table, entries] of Object.entries(stores)) {
            const store = request.result.createObjectStore(table)
            for (const [key, value] of entries) store.put(value, key)
          }
        })
        request.addEventListener("success", () => resolve(request.result.close()))
        request.addEventListener("error", () => reject(request.error))
      })
    }
  }, JSON.stringify(storage))

/** Replaces the ids and numbers in a key, which differ from run to run. */
const patternOf = (key: string): string => key.replace(/[0-9a-f]{8,}|\d+/g, "N")

const parsed = (text: string): unknown => /^[[{]/.test(text) ? JSON.parse(text) : text

/** Every kind of key, with the name and type of each field that is stored under it. */
export const fieldsOf = ({ databases, local }: BrowserStorage): ReadonlyArray<string> =>
  [
    ...new Set([
      ...Object.entries(local).flatMap(([key, text]) => jsonFields(parsed(text), `localStorage ${patternOf(key)}`)),
      ...databases.flatMap(({ name, stores }) =>
        Object.entries(stores).flatMap(([table, entries]) =>
          entries.flatMap(([key, value]) =>
            jsonFields(value, `IndexedDB ${patternOf(name)} ${table} ${patternOf(key)}`)
          )
        )
      )
    ])
  ].sort()
