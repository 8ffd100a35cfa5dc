/**
 * A room's timers while the rules of one event change them.
 *
 * An envelope lists its timers in the order in which they fire. Searching and copying that list for each change would make a rule
 * with thousands of timers quadratic. So changes are collected here, and merged into the list once.
 */
import { timerId } from "../../core/room/context/TimerKeys.ts"
import type { Timer } from "../../protocol/RuleEnvelope.ts"

/** The most timers that a room may have running. */
export const timersMax = 50_000

type Index = Map<string, Timer>

/** A list passes its index on to the list that replaces it, so that an event does not have to build one. */
const indexes = new WeakMap<ReadonlyArray<Timer>, Index>()

const idOf = ({ key, name }: Timer): string => timerId(name, key)

const indexOf = (timers: ReadonlyArray<Timer>): Index => {
  const index = indexes.get(timers) ?? new Map(timers.map((timer) => [idOf(timer), timer]))
  indexes.set(timers, index)
  return index
}

/** Puts the entry last, because a map's order decides between timers that are due at the same time. */
const append = <A>(map: Map<string, A>, id: string, value: A): void => {
  map.delete(id)
  map.set(id, value)
}

export class TimerTable {
  /** The number of running timers. */
  size: number
  private committedSize: number
  /** The changes of earlier rules to `listed`, in the order in which they were made. Null cancels a timer. */
  private readonly committed = new Map<string, Timer | null>()
  /** The changes of the current rule, which may still refuse. */
  private readonly pending = new Map<string, Timer | null>()
  private isCleared = false

  constructor(private listed: ReadonlyArray<Timer>) {
    this.size = listed.length
    this.committedSize = listed.length
  }

  get(name: string, key: unknown): Timer | undefined {
    const id = timerId(name, key)
    if (this.isCleared && !this.pending.has(id)) return undefined
    const changes = this.pending.has(id) ? this.pending : this.committed.has(id) ? this.committed : null
    return (changes ?? indexOf(this.listed)).get(id) ?? undefined
  }

  /** Replaces the timer with the same name and key. */
  set(timer: Timer): void {
    if (this.get(timer.name, timer.key) === undefined) this.size++
    append(this.pending, idOf(timer), timer)
  }

  delete(name: string, key: unknown): void {
    if (this.get(name, key) === undefined) return
    this.size--
    this.pending.set(timerId(name, key), null)
  }

  clear(): void {
    this.pending.clear()
    this.isCleared = true
    this.size = 0
  }

  /** Keeps the current rule's changes. */
  commit(): void {
    if (this.isCleared) {
      this.listed = []
      this.committed.clear()
    }
    for (const [id, timer] of this.pending) append(this.committed, id, timer)
    this.committedSize = this.size
    this.rollBack()
  }

  /** Drops the changes since the last `commit`. */
  rollBack(): void {
    this.pending.clear()
    this.isCleared = false
    this.size = this.committedSize
  }

  /** The committed timers, in the order in which they fire. The list keeps its identity if nothing has changed. */
  list(): ReadonlyArray<Timer> {
    const { committed, listed } = this
    if (committed.size === 0) return listed
    const index = indexOf(listed)
    indexes.delete(listed)
    const replaced = new Set<Timer | undefined>()
    const added: Array<Timer> = []
    for (const [id, timer] of committed) {
      replaced.add(index.get(id))
      if (timer === null) index.delete(id)
      else {
        index.set(id, timer)
        added.push(timer)
      }
    }
    committed.clear()
    // The sort is stable, and takes linear time for the part that is in order already.
    this.listed = listed.filter((timer) => !replaced.has(timer)).concat(added).sort((a, b) => a.atMs - b.atMs)
    indexes.set(this.listed, index)
    return this.listed
  }
}
