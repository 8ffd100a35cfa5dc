/** Collapses broadcasts and repeated entries, so that each takes one line of a diagram or list. */
import type { Entry } from "../../../protocol/Trace.ts"
import { rangeOf } from "./Captions.ts"

/** Identical entries of one node that are at most this far apart are repeats. */
const repeatMs = 320
/** Identical messages that a node sends to different peers within this time are one broadcast. */
export const togetherMs = 1

export interface Repeat {
  /** In order of time. */
  readonly entries: ReadonlyArray<Entry>
  /** How often the entry occurred. A broadcast counts once. */
  readonly count: number
  /** The text of the first entry, or the range of events that all of them cover. */
  readonly text: string
}

export const textOf = ({ caption, label }: Pick<Entry, "caption" | "label">): string => caption ?? label

const eventRange = /^events? (\d+)(?:–(\d+))?/

/** Consecutive events that were ignored count as repeats, although their numbers differ. */
const keyOf = (entry: Entry): string =>
  entry.ignored === undefined ? textOf(entry) : textOf(entry).replace(eventRange, "events")

const repeatOf = (entries: ReadonlyArray<Entry>): Repeat => {
  const counts = new Map<number | undefined, number>()
  for (const { to } of entries) counts.set(to, (counts.get(to) ?? 0) + 1)
  const numbers = entries.flatMap((entry) => eventRange.exec(textOf(entry))?.slice(1).filter(Boolean).map(Number) ?? [])
  const first = Math.min(...numbers)
  const last = Math.max(...numbers)
  const text = textOf(entries[0]!)
  return {
    entries,
    count: Math.max(...counts.values()),
    text: first < last ? text.replace(eventRange, `events ${rangeOf(first, last)}`) : text
  }
}

/** Groups entries that are sorted by time. A node's groups end when its state changes, which keeps cause before effect. */
export const collapse = (entries: ReadonlyArray<Entry>): ReadonlyArray<Repeat> => {
  const groups: Array<Array<Entry>> = []
  const byLane = new Map<number, Map<string, Array<Entry>>>()
  for (const entry of entries) {
    const { atMs, ignored, lane, to } = entry
    if (to === undefined && ignored === undefined) {
      byLane.delete(lane)
      groups.push([entry])
      continue
    }
    const open = byLane.get(lane) ?? new Map<string, Array<Entry>>()
    const key = keyOf(entry)
    const group = open.get(key) ?? []
    const withinMs = group.some((other) => other.to === to) ? repeatMs : togetherMs
    // A retry that arrives must not hide among the copies that were lost, nor a lost one among those that arrived.
    const hasOtherFate = group.some((other) => other.to === to && !other.isLost !== !entry.isLost)
    if (!hasOtherFate && atMs - (group.at(-1)?.atMs ?? -Infinity) <= withinMs) group.push(entry)
    else byLane.set(lane, open.set(key, groups[groups.push([entry]) - 1]!))
  }
  return groups.map(repeatOf)
}

/** The suffix that shows a count above one. */
export const timesOf = ({ count }: Repeat): string => count > 1 ? ` ×${count}` : ""
