/** A trace while it grows, and what is looked up in it. */
import type { Entry, Trace } from "../../protocol/Trace.ts"
import { isRoutine, timeOf } from "./Words.ts"

/** A message that takes longer is late. */
export const lateMs = 150

/** How many of them, which are in the order of their times, are no later than that. */
export const countUpTo = (all: ReadonlyArray<{ readonly atMs: number }>, atMs: number): number => {
  let [low, high] = [0, all.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (all[middle]!.atMs <= atMs) low = middle + 1
    else high = middle
  }
  return low
}

export class Recording {
  entries: Array<Entry> = []
  /** Those that are no routine. */
  story: Array<Entry> = []
  late: Array<Entry> = []
  /** For each lane, the notes that change its role. */
  readonly roles: ReadonlyArray<Array<Entry>>
  private forgotten = 0

  constructor(readonly lanes: ReadonlyArray<string>, entries: ReadonlyArray<Entry> = []) {
    this.roles = lanes.map(() => [])
    for (const entry of entries) this.add(entry)
  }

  add(entry: Entry): void {
    this.entries.push(entry)
    if (!isRoutine(entry)) this.story.push(entry)
    if (entry.role !== undefined) this.roles[entry.lane]?.push(entry)
    if (entry.endMs! - entry.atMs > lateMs) this.late.push(entry)
  }

  /** What became of the n-th entry that was added. */
  end(number: number, endMs: number, isLost: boolean): void {
    const entry = this.entries[number - this.forgotten]
    if (entry === undefined) return
    Object.assign(entry, { endMs, isLost })
    if (endMs - entry.atMs > lateMs) this.late.push(entry)
  }

  forget(beforeMs: number): void {
    this.forgotten += this.entries.splice(0, countUpTo(this.entries, beforeMs)).length
    this.story.splice(0, countUpTo(this.story, beforeMs))
    this.late = this.late.filter(({ atMs }) => atMs > beforeMs)
  }

  /** Forgets all that became known after that moment. */
  rewind(toMs: number): void {
    for (const list of [this.entries, this.story, ...this.roles]) list.length = countUpTo(list, toMs)
    this.late = this.late.filter(({ endMs }) => endMs! <= toMs)
    for (const entry of this.entries) {
      if (entry.endMs! > toMs) Object.assign(entry, { endMs: undefined, isLost: undefined })
    }
  }

  roleAt(lane: number, atMs: number): Entry | undefined {
    return this.roles[lane]![countUpTo(this.roles[lane]!, atMs) - 1]
  }

  /** A moment at which the last change of host has just ended. */
  get afterLastChangeMs(): number | undefined {
    const tick = this.story.findLast(({ label }) => label === "first tick")
    return tick && tick.atMs + lateMs
  }

  /** The lanes that have begun by then. */
  lanesAt(atMs: number): ReadonlyArray<number> {
    return [...this.lanes.keys()].filter((lane) => this.roles[lane]![0]?.atMs <= atMs)
  }

  /** All that was known then: the same however far the run has come since. */
  traceAt(atMs: number): Trace {
    const entries = this.entries.slice(0, countUpTo(this.entries, atMs))
      .map(({ endMs = Infinity, isLost = false, ...rest }) => endMs <= atMs ? { ...rest, endMs, isLost } : rest)
    return { hostlessTrace: 1, lanes: this.lanes, entries }
  }
}

/** These entries as a sequence diagram of Mermaid. */
export const mermaidOf = (lanes: ReadonlyArray<string>, entries: ReadonlyArray<Entry>): string => {
  const plain = (text: string) => text.replace(/[#;<>\n]/g, " ")
  const used = [...lanes.keys()].filter((at) => entries.some(({ lane, to }) => lane === at || to === at))
  return [
    "sequenceDiagram",
    ...used.map((at) => `participant n${at} as ${plain(lanes[at]!)}`),
    ...entries.map(({ atMs, endMs, isLost, label, lane, to }) =>
      `${to === undefined ? `Note over n${lane}` : `n${lane}${isLost || endMs === undefined ? "--x" : "->>"}n${to}`}: ${
        plain(label)
      } (${timeOf(atMs)})`
    )
  ].join("\n  ") + "\n"
}
