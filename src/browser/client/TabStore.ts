/** What a tab remembers across reloads. It falls back on memory if storage is missing, disabled or full. */
import { bytesToHex } from "@noble/hashes/utils.js"
import type { SeatToken } from "../../protocol/Ids.ts"

/** The part of the Web Storage API that the client uses. */
export type StorageLike = Pick<Storage, "getItem" | "setItem">

/** What each storage has refused, for the stores of `ofPage`. */
const fallbacks = new WeakMap<object, Map<string, string>>()

export class TabStore {
  private written = new Map<string, string>()

  /** `storage` defaults to `sessionStorage`, so that each tab is a player of its own. */
  constructor(private readonly prefix: string, private readonly storage?: StorageLike) {}

  /** A store whose fallback lasts as long as the page, so that all calls share it as they would the storage. */
  static ofPage(prefix: string, storage?: StorageLike): TabStore {
    const store = new TabStore(prefix, storage)
    const owner = storage ?? globalThis.window ?? store
    store.written = fallbacks.get(owner) ?? store.written
    fallbacks.set(owner, store.written)
    return store
  }

  read(name: string): string | null {
    const key = `${this.prefix}:${name}`
    try {
      return this.written.get(key) ?? this.backing?.getItem(key) ?? null
    } catch {
      return null
    }
  }

  write(name: string, value: string): void {
    const key = `${this.prefix}:${name}`
    this.written.set(key, value)
    try {
      const { backing } = this
      if (backing === undefined) return
      backing.setItem(key, value)
      // Another client of this page may change it.
      this.written.delete(key)
    } catch {
      // The value lasts until the page is closed.
    }
  }

  /** Only for a browser's own storages. */
  remove(name: string): void {
    const key = `${this.prefix}:${name}`
    this.written.delete(key)
    try {
      ;(this.backing as Storage).removeItem(key)
    } catch {
      // A storage that is disabled holds nothing.
    }
  }

  /** Returns null if the value is missing or invalid. */
  readJson<A>(name: string, is: (value: unknown) => value is A): A | null {
    try {
      const value: unknown = JSON.parse(this.read(name) ?? "null")
      return is(value) ? value : null
    } catch {
      return null
    }
  }

  private get backing(): StorageLike | undefined {
    // Node's own sessionStorage is shared by all the clients in a process.
    return this.storage ?? globalThis.window?.sessionStorage
  }
}

/** 128 random bits. (`randomUUID` is only available over HTTPS.) */
export const randomToken = (): SeatToken => bytesToHex(crypto.getRandomValues(new Uint8Array(16))) as SeatToken
