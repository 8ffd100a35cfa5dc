/**
 * Decides which stored node a tab runs. A slot holds one node's identity, match and seat for one invitation, and a tab
 * locks the slot that it uses. A reloaded tab gets its slot back, a duplicated tab gets a new one, and any other tab
 * continues the most recently used slot that is free.
 */
import { randomToken, TabStore } from "../TabStore.ts"
import { acquire, type Release } from "./Locks.ts"

export type SlotStorage = Pick<Storage, "getItem" | "setItem" | "removeItem">

export interface Slot {
  /** The name of the slot's lock, of its database, and of its record in `localStorage`. */
  readonly name: string
  /** Whether the invitation was created in this slot. */
  readonly isFounder: boolean
  /** For the client's seat. */
  readonly storage: SlotStorage
  readonly release: Release
}

interface Stored {
  readonly name: string
  /** Identifies the invitation without revealing it. */
  readonly topic: string
  readonly isFounder: boolean
  readonly usedAtMs: number
}

const slotName = /^hostless-node-[0-9a-f]{32}$/
/** Slots that have not been used for this long are deleted. */
const keptMs = 30 * 86_400_000
/** How long the previous page of this tab may take to release its lock. */
const reloadMs = 3_000

/** Storage may be disabled or full. The tab then plays without it. */
const local = <A>(use: (storage: Storage) => A): A | null => {
  try {
    return use(localStorage)
  } catch {
    return null
  }
}

const storedSlots = (): ReadonlyArray<Stored> =>
  (local(Object.keys) ?? []).filter((name) => slotName.test(name))
    .flatMap((name) => local((storage): Stored => ({ ...JSON.parse(storage.getItem(name)!), name })) ?? [])
    .sort((a, b) => b.usedAtMs - a.usedAtMs)

const touch = ({ isFounder, name, topic }: Stored): void =>
  void local((storage) => storage.setItem(name, JSON.stringify({ topic, isFounder, usedAtMs: Date.now() })))

const remove = async ({ name }: Stored): Promise<void> => {
  const release = await acquire(name, 0, () => {})
  if (release === null) return
  local((storage) => {
    indexedDB.deleteDatabase(name)
    for (const key of Object.keys(storage)) if (key.startsWith(name)) storage.removeItem(key)
  })
  release()
}

const storageOf = (name: string): SlotStorage => {
  const written = new Map<string, string | null>()
  const write = (key: string, value: string | null): void => {
    written.set(key, value)
    local((storage) => value === null ? storage.removeItem(`${name}:${key}`) : storage.setItem(`${name}:${key}`, value))
  }
  return {
    getItem: (key) => written.has(key) ? written.get(key)! : local((storage) => storage.getItem(`${name}:${key}`)),
    setItem: write,
    removeItem: (key) => write(key, null)
  }
}

/** `isNew` says that this tab has just created the invitation. `lost` is called if another tab takes the slot. */
export const take = async (topic: string, isNew: boolean, lost: () => void): Promise<Slot> => {
  // Duplicating a tab copies its sessionStorage while the slot is `open`.
  const session = new TabStore(`hostless:tab:${topic}`)
  const all = storedSlots()
  const own = all.find(({ name }) => name === session.read("slot"))
  const fresh: Stored = { name: `hostless-node-${randomToken()}`, topic, isFounder: isNew, usedAtMs: 0 }
  const waitMs = own !== undefined && session.read("state") === "left" ? reloadMs : 0
  const candidates = own === undefined ? all.filter((slot) => slot.topic === topic) : [own]

  const use = (slot: Stored, unlock: Release | null): Slot => {
    touch(slot)
    session.write("slot", slot.name)
    session.write("state", "open")
    for (const old of all) if (old !== slot && Date.now() - old.usedAtMs > keptMs) void remove(old)
    const release = (): void => {
      touch(slot)
      session.write("state", "left")
      unlock?.()
    }
    return { name: slot.name, isFounder: slot.isFounder, storage: storageOf(slot.name), release }
  }
  for (const slot of candidates) {
    const unlock = await acquire(slot.name, waitMs, lost)
    if (unlock !== null) return use(slot, unlock)
  }
  return use(fresh, await acquire(fresh.name, 0, lost))
}
