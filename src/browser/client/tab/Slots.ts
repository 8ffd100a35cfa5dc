/**
 * Decides which stored node a tab runs. A slot holds one node's identity, match and seat for one invitation, and a tab
 * locks the slot that it uses. A reloaded tab gets its slot back, a duplicated tab gets a new one, and any other tab
 * continues the most recently used slot that is free. Each match of a link has slots of its own.
 *
 * Players often open a link twice by mistake. The slot of such a tab is a spare until somebody plays in it, and a spare
 * is continued only if no other slot is free, so that it never keeps a player from their seat. The exception is a spare
 * that was the last node in the game, because the match ends in it.
 */
import { erase } from "../saved/BrowserProfile.ts"
import { randomToken, type StorageLike, TabStore } from "../TabStore.ts"
import type { Release } from "./Locks.ts"
import type { Page } from "./Page.ts"

export interface Slot {
  /** The name of the slot's lock, of its database, and of its record in the `DurableStorage`. */
  readonly name: string
  /** The match when the slot was taken. */
  readonly match: string
  /** Whether the match was started in this slot. */
  readonly isFounder: boolean
  /** Whether the node has played on while its database could not be written. */
  readonly isOutdated: boolean
  /** The slot that this tab would have continued, if another tab had it. */
  readonly occupied: string | null
  readonly isNew: boolean
  readonly isSpare: () => boolean
  readonly hasPlay: () => boolean
  readonly update: (change: Pick<Stored, "hasPlay" | "isLast" | "isLeft" | "isOutdated" | "isSpare">) => void
  /** Takes the slot to a new link, whose first match it then holds. */
  readonly moveTo: (topic: string) => void
  /** Keeps the slot for at least the game's lifetime from now. Returns for how long it is kept. */
  readonly keepFor: (lifetimeMs: number) => number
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
  readonly lifetimeMs?: number
  readonly usedAtMs: number
}

/**
 * - `open`: the match that this browser was in last, or else the given one.
 * - `switch`: the given match.
 * - `found`: a new slot, in which the match is started.
 */
export type Choice = "open" | "switch" | "found"

const rankOf = ({ isLast, isSpare }: Stored): number => Number(isSpare === true && isLast !== true)

const slotName = /^hostless-node-[0-9a-f]{32}$/
/** Slots that have not been used for this long are deleted. */
const keptMs = ({ lifetimeMs = 0 }: Stored): number => Math.max(30 * 86_400_000, lifetimeMs)
/** How long the previous page of this tab may take to release its lock. */
const reloadMs = 3_000

/** Storage may be disabled, full or damaged. The tab then plays without it. */
const attempt = <A>(use: () => A): A | null => {
  try {
    return use()
  } catch {
    return null
  }
}

const storedSlots = ({ durable }: Page): ReadonlyArray<Stored> =>
  durable.keys().filter((name) => slotName.test(name) && durable.get(name) !== null)
    .flatMap((name) => attempt((): Stored => ({ ...JSON.parse(durable.get(name)!), name })) ?? [])
    .sort((a, b) => b.usedAtMs - a.usedAtMs)

/** If the record of an outdated slot cannot be written, it is removed, so that the slot is never used again. */
const touch = ({ clock, durable }: Page, { name, ...record }: Stored): void => {
  const isWritten = durable.set(name, JSON.stringify({ ...record, usedAtMs: clock.dateMs() }))
  if (!isWritten && record.isOutdated === true) durable.set(name, null)
}

const storageOf = (page: Page, name: string): StorageLike => {
  const written = new Map<string, string>()
  return {
    getItem: (key) => written.get(key) ?? page.durable.get(`${name}:${key}`),
    setItem: (key, value) => {
      written.set(key, value)
      // A position changes four times a second, and the match can continue without it.
      if (key.includes(":played:")) attempt(() => page.local().setItem(`${name}:${key}`, value))
      else page.durable.set(`${name}:${key}`, value)
    }
  }
}

/** Duplicating a tab copies its sessionStorage while the slot is `open`. */
const sessionOf = (page: Page, topic: string): TabStore =>
  new TabStore(`hostless:tab:${topic}`, {
    getItem: (key) => page.session().getItem(key),
    setItem: (key, value) => page.session().setItem(key, value)
  })

/** Makes this tab continue the named slot when it opens that slot's link. */
export const prefer = (page: Page, name: string): void => {
  const slot = storedSlots(page).find((one) => one.name === name)
  if (slot !== undefined) sessionOf(page, slot.topic).write("slot", name)
}

/** The value that some slot's `storage` has for this key, or null. */
export const inAnySlot = (page: Page, key: string): string | null =>
  storedSlots(page).map(({ name }) => storageOf(page, name).getItem(key)).find((value) => value !== null) ?? null

/** `lost` is called if another tab takes the slot. */
export const take = async (
  page: Page,
  place: { readonly topic: string; readonly match: string },
  choice: Choice,
  lost: () => void
): Promise<Slot> => {
  const { match, topic } = place
  let session = sessionOf(page, topic)
  const all = storedSlots(page)
  const fits = (slot: Stored): boolean =>
    slot.topic === topic &&
    (choice === "open" ? slot.isLeft !== true : choice === "switch" && (slot.match ?? "") === match)
  const own = all.find((slot) => slot.name === session.read("slot") && fits(slot))
  const name = `hostless-node-${randomToken()}`
  const fresh: Stored = { name, ...place, isFounder: choice === "found", hasPlay: false, usedAtMs: 0 }
  const waitMs = choice !== "open" || (own !== undefined && session.read("state") === "left") ? reloadMs : 0
  const candidates = own === undefined ? all.filter(fits).sort((a, b) => rankOf(a) - rankOf(b)) : [own]

  const use = (found: Stored, unlock: Release | null): Slot => {
    // The previous holder may have changed the record while this tab waited for the lock.
    const latest = storedSlots(page).find((one) => one.name === found.name) ?? found
    let slot: Stored = { ...latest, isLeft: false }
    const enter = (): void => {
      touch(page, slot)
      session.write("slot", slot.name)
      session.write("state", "open")
    }
    enter()
    for (const old of all) {
      if (old !== found && page.clock.dateMs() - old.usedAtMs > keptMs(old)) erase(page, old.name).catch(console.warn)
    }
    return {
      name: slot.name,
      match: slot.match ?? "",
      isFounder: slot.isFounder,
      isOutdated: slot.isOutdated === true,
      storage: storageOf(page, slot.name),
      occupied: found !== (candidates[0] ?? found) ? candidates[0]!.name : null,
      isNew: !candidates.includes(found),
      isSpare: () => slot.isSpare === true,
      hasPlay: () => slot.hasPlay !== false,
      update: (change) => {
        slot = { ...slot, ...change }
        touch(page, slot)
      },
      moveTo: (topic) => {
        slot = { ...slot, topic, match: "" }
        session = sessionOf(page, topic)
        enter()
      },
      keepFor: (lifetimeMs) => {
        slot = { ...slot, lifetimeMs }
        touch(page, slot)
        return keptMs(slot)
      },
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
  return use({ ...fresh, isSpare: candidates.length > 0 }, await page.lock(fresh.name, 0, lost))
}
