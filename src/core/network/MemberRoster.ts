/**
 * The locks and removals of a private cluster. `merge` is commutative, associative and idempotent, so nodes that have
 * heard of the same decisions agree, in whatever order they heard of them. If the two sides of a partition decided
 * differently, removals and locks win: unlocking lifts only the locks that the moderator has seen.
 */
import { type Lock, locksMax, type Removal, removalsMax, type Roster } from "../../protocol/Members.ts"

export const empty: Roster = { locks: [], removals: [] }

const byText = (a: string, b: string): number => a < b ? -1 : a > b ? 1 : 0
const isLifted = ({ keys }: Lock): number => keys === null ? 1 : 0

/** Keeps the first item with each id. */
const distinct = <A>(items: ReadonlyArray<A>, idOf: (item: A) => string): Array<A> =>
  items.filter((item, at) => items.findIndex((other) => idOf(other) === idOf(item)) === at)

/** Beyond the limits, it forgets lifted locks and the oldest removals. A lock still keeps those nodes out. */
export const merge = (a: Roster, b: Roster): Roster => {
  const locks = [...a.locks, ...b.locks].sort((x, y) =>
    y.number - x.number || isLifted(y) - isLifted(x) || byText(String(x.keys), String(y.keys))
  )
  const removals = [...a.removals, ...b.removals].sort((x, y) =>
    y.atMs - x.atMs || byText(x.key + x.name, y.key + y.name)
  )
  return {
    locks: distinct(locks, ({ by }) => by).sort((x, y) => isLifted(x) - isLifted(y) || byText(x.by, y.by))
      .slice(0, locksMax),
    removals: distinct(removals, ({ key }) => key).slice(0, removalsMax)
  }
}

/** Whether `roster` already includes everything in `other`. */
export const includes = (roster: Roster, other: Roster): boolean => {
  const alone = merge(roster, empty)
  const both = merge(roster, other)
  return alone.locks.length === both.locks.length && alone.locks.every((lock, at) => lock === both.locks[at])
    && alone.removals.length === both.removals.length && alone.removals.every((one, at) => one === both.removals[at])
}

export const isLocked = ({ locks }: Roster): boolean => locks.some(({ keys }) => keys !== null)

export type Refusal = "removed" | "locked"

/** Why the node with this key may not link, or null if it may. */
export const refusalOf = (roster: Roster, key: string): Refusal | null => {
  if (roster.removals.some((one) => one.key === key)) return "removed"
  return isLocked(roster) && !roster.locks.some(({ keys }) => keys?.includes(key)) ? "locked" : null
}

/** Locks the cluster to these keys. It is always a new lock, which an unlock that happens meanwhile does not lift. */
export const lock = (roster: Roster, by: string, keys: ReadonlyArray<string>): Roster => {
  const number = (roster.locks.find((one) => one.by === by)?.number ?? 0) + 1
  return merge(unlock(roster), { locks: [{ by, number, keys: [...keys].sort() }], removals: [] })
}

/** Admits every invited node again, except those that have been removed. */
export const unlock = (roster: Roster): Roster =>
  merge({ ...roster, locks: roster.locks.map((one) => ({ ...one, keys: null })) }, empty)

/** Removes a node. It still has the invitation and could return with a new key, so this also locks to `keys`. */
export const remove = (roster: Roster, by: string, removal: Removal, keys: ReadonlyArray<string>): Roster =>
  merge(lock(roster, by, keys.filter((key) => key !== removal.key)), { locks: [], removals: [removal] })
