/** What the tabs of one origin share in a browser. A simulation replaces it. */
import { type Clock, systemClock } from "../../webrtc/Clock.ts"
import { acquire, isHeld } from "../tab/Locks.ts"
import { backupIndexedDb } from "./BackupIndexedDb.ts"
import { DurableStorage } from "./DurableStorage.ts"

export interface BrowserProfile {
  readonly clock: Clock
  readonly durable: DurableStorage
  readonly deleteDatabase: (name: string) => void
  readonly lock: typeof acquire
  readonly isLocked: typeof isHeld
}

/** The shell and an app each have a copy of this module, and must see each other's writes. */
const storageKey = Symbol.for("hostless.storage")

export const browserProfile = (): BrowserProfile => ({
  clock: systemClock,
  durable: (globalThis as { [storageKey]?: DurableStorage })[storageKey] ??= new DurableStorage(
    () => localStorage,
    backupIndexedDb,
    systemClock
  ),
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
