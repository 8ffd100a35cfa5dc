/**
 * Decides which stored node a tab runs. A slot holds one node's identity, match and seat for one invitation, and a tab
 * locks the slot that it uses. A reloaded tab gets its slot back, a duplicated tab gets a new one, and any other tab
 * continues the most recently used slot that is free. Each match of a link has slots of its own.
 *
 * Players often open a link twice by mistake. The slot of such a tab is a spare until somebody plays in it, and a spare
 * is continued only if no other slot is free, so that it never keeps a player from their seat. The exception is a spare
 * that was the last node in the game, because the match ends in it.
 */
import { randomToken, type StorageLike, TabStore } from "../TabStore.ts"
import type { Release } from "./Locks.ts"
import type { Page } from "./Page.ts"

export interface Slot {
  /** The name of the slot's lock, of its database, and of its record in `localStorage`. */
  readonly name: string
  readonly match: string
  /** Whether the match was started in this slot. */
  readonly isFounder: boolean
  /** Whether the node has played on while its database could not be written. */
  readonly isOutdated: boolean
  /** Whether another tab had the slot that this one would have continued. */
  readonly isSecond: boolean
  readonly isNew: boolean
  readonly isSpare: () => boolean
  readonly hasPlay: () => boolean
  readonly update: (change: Pick<Stored, "hasPlay" | "isLast" | "isLeft" | "isOutdated" | "isSpare">) => void
  /** For the client's seats. */
  readonly storage: StorageLike
  readonly release: Release
}

interface Stored {
  readonly name: string
  /** Identifies the invitation without revealing it. */
  readonly topic: string
  readonly isFounder: boolean
  /** Missing for the founder's match. */
  readonly match?: string
  readonly isOutdated?: boolean
  /** Missing in the slots of 0.3.0, which count as played. */
  readonly hasPlay?: boolean
  /** Whether the player has changed to another match of the link. */
  readonly isLeft?: boolean
  readonly isSpare?: boolean
  /** For a spare: whether its node had no links when it last ran. */
  readonly isLast?: boolean
  readonly usedAtMs: number
}

/**
 * - `open`: the match that this browser was in last, or else the given one.
 * - `switch`: the given match.
 * - `found`: a new slot, in which the match is started.
 * - `keep`: that slot, which moves to the given topic.
 */
export type Wish = "open" | "switch" | "found" | { readonly keep: string }

const rankOf = ({ isLast, isSpare }: Stored): number => Number(isSpare === true && isLast !== true)

const slotName = /^hostless-node-[0-9a-f]{32}$/
/** Slots that have not been used for this long are deleted. */
const keptMs = 30 * 86_400_000
/** How long the previous page of this tab may take to release its lock. */
const reloadMs = 3_000

/** Storage may be disabled or full. The tab then plays without it. */
const local = <A>(page: Page, use: (storage: ReturnType<Page["local"]>) => A): A | null => {
  try {
    return use(page.local())
  } catch {
    return null
  }
}

const keysOf = (page: Page): ReadonlyArray<string> =>
  local(page, (storage) => Array.from({ length: storage.length }, (_, at) => storage.key(at)!)) ?? []

const storedSlots = (page: Page): ReadonlyArray<Stored> =>
  keysOf(page).filter((name) => slotName.test(name))
    .flatMap((name) => local(page, (storage): Stored => ({ ...JSON.parse(storage.getItem(name)!), name })) ?? [])
    .sort((a, b) => b.usedAtMs - a.usedAtMs)

/** If the record of an outdated slot cannot be written, it is removed, so that the slot is never used again. */
const touch = (page: Page, { name, ...record }: Stored): void => {
  const text = JSON.stringify({ ...record, usedAtMs: page.clock.dateMs() })
  const isWritten = local(page, (storage) => storage.setItem(name, text)) !== null
  if (!isWritten && record.isOutdated === true) local(page, (storage) => storage.removeItem(name))
}

const remove = async (page: Page, { name }: Stored): Promise<void> => {
  const release = await page.lock(name, 0, () => {})
  if (release === null) return
  local(page, (storage) => {
    page.deleteDatabase(name)
    for (const key of keysOf(page)) if (key.startsWith(name)) storage.removeItem(key)
  })
  release()
}

const storageOf = (page: Page, name: string): StorageLike => {
  const written = new Map<string, string>()
  return {
    getItem: (key) => written.get(key) ?? local(page, (storage) => storage.getItem(`${name}:${key}`)),
    setItem: (key, value) => {
      written.set(key, value)
      local(page, (storage) => storage.setItem(`${name}:${key}`, value))
    }
  }
}

/** The value that some slot's `storage` has for this key, or null. */
export const inAnySlot = (page: Page, key: string): string | null =>
  storedSlots(page).map(({ name }) => storageOf(page, name).getItem(key)).find((value) => value !== null) ?? null

/** `lost` is called if another tab takes the slot. */
export const take = async (
  page: Page,
  place: { readonly topic: string; readonly match: string },
  wish: Wish,
  lost: () => void
): Promise<Slot> => {
  const { match, topic } = place
  // Duplicating a tab copies its sessionStorage while the slot is `open`.
  const session = new TabStore(`hostless:tab:${topic}`, {
    getItem: (key) => page.session().getItem(key),
    setItem: (key, value) => page.session().setItem(key, value)
  })
  const all = storedSlots(page)
  const kept = typeof wish === "string" ? null : wish.keep
  const fits = (slot: Stored): boolean =>
    slot.topic === topic && (wish === "open" ? slot.isLeft !== true : wish === "switch" && (slot.match ?? "") === match)
  const own = all.find((slot) => kept === null ? slot.name === session.read("slot") && fits(slot) : slot.name === kept)
  const name = kept ?? `hostless-node-${randomToken()}`
  const fresh: Stored = { name, ...place, isFounder: wish === "found", hasPlay: kept !== null, usedAtMs: 0 }
  const waitMs = wish !== "open" || (own !== undefined && session.read("state") === "left") ? reloadMs : 0
  const candidates = own === undefined ? all.filter(fits).sort((a, b) => rankOf(a) - rankOf(b)) : [own]

  const use = (found: Stored, unlock: Release | null): Slot => {
    // The previous holder may have changed the record while this tab waited for the lock.
    const latest = storedSlots(page).find((one) => one.name === found.name) ?? found
    let slot: Stored = { ...latest, ...kept !== null && place, isLeft: false }
    touch(page, slot)
    session.write("slot", slot.name)
    session.write("state", "open")
    for (const old of all) if (old !== found && page.clock.dateMs() - old.usedAtMs > keptMs) void remove(page, old)
    return {
      name: slot.name,
      match: slot.match ?? "",
      isFounder: slot.isFounder,
      isOutdated: slot.isOutdated === true,
      storage: storageOf(page, slot.name),
      isSecond: kept === null && found !== (candidates[0] ?? found),
      isNew: kept === null && !candidates.includes(found),
      isSpare: () => slot.isSpare === true,
      hasPlay: () => slot.hasPlay !== false,
      update: (change) => touch(page, slot = { ...slot, ...change }),
      release: () => {
        touch(page, slot)
        session.write("state", "left")
        unlock?.()
      }
    }
  }
  for (const slot of candidates) {
    const unlock = await page.lock(slot.name, slot === own ? waitMs : 0, lost)
    if (unlock !== null) return use(slot, unlock)
  }
  return use({ ...fresh, isSpare: kept === null && candidates.length > 0 }, await page.lock(fresh.name, 0, lost))
}
