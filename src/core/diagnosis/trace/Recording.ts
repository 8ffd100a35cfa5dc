/** A growing trace, with indexes for the diagram. */
import type { Entry, Trace } from "../../../protocol/Trace.ts"
import { isRoutine, timeOf } from "./Words.ts"

/** A message that takes longer than this counts as late. */
export const lateMs = 150

/** The number of entries at or before `atMs`, in a list sorted by time. */
export const countUpTo = (all: ReadonlyArray<{ readonly atMs: number }>, atMs: number): number => {
  let low = 0
  let high = all.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (all[middle]!.atMs <= atMs) low = middle + 1
    else high = middle
  }
  return low
}

export class Recording {
  entries: Array<Entry> = []
  /** The entries that are not routine. */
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

  /** Records the arrival of the entry with this sequence number, or its loss for the reason `lost`. */
  end(number: number, endMs: number, lost: string | null): void {
    const entry = this.entries[number - this.forgotten]
    if (entry === undefined) return
    Object.assign(entry, { endMs, isLost: lost !== null }, lost !== null && { lost })
    if (endMs - entry.atMs > lateMs) this.late.push(entry)
  }

  /** Records that the recipient ignored the entry with this sequence number. */
  ignore(number: number, ignored: string): void {
    Object.assign(this.entries[number - this.forgotten] ?? {}, { ignored })
  }

  forget(beforeMs: number): void {
    this.forgotten += this.entries.splice(0, countUpTo(this.entries, beforeMs)).length
    this.story.splice(0, countUpTo(this.story, beforeMs))
    this.late = this.late.filter(({ atMs }) => atMs > beforeMs)
  }

  /** Forgets everything that happened after `toMs`. */
  rewind(toMs: number): void {
    for (const list of [this.entries, this.story, ...this.roles]) list.length = countUpTo(list, toMs)
    this.late = this.late.filter(({ endMs }) => endMs! <= toMs)
    for (const entry of this.entries) {
      if (entry.endMs! > toMs) {
        Object.assign(entry, { endMs: undefined, isLost: undefined, ignored: undefined, lost: undefined })
      }
    }
  }

  roleAt(lane: number, atMs: number): Entry | undefined {
    return this.roles[lane]![countUpTo(this.roles[lane]!, atMs) - 1]
  }

  /** A time just after the last failover completed. */
  get afterLastChangeMs(): number | undefined {
    const tick = this.story.findLast(({ label }) => label === "first tick")
    return tick && tick.atMs + lateMs
  }

  /** The lanes that have started by `atMs`. */
  lanesAt(atMs: number): ReadonlyArray<number> {
    return [...this.lanes.keys()].filter((lane) => this.roles[lane]![0]?.atMs <= atMs)
  }

  /** The trace as it was at `atMs`, however far the run has advanced since. */
  traceAt(atMs: number): Trace {
    const entries = this.entries.slice(0, countUpTo(this.entries, atMs))
      .map(({ endMs = Infinity, ignored, isLost = false, lost, ...rest }) => ({
        ...rest,
        ...(endMs <= atMs && { endMs, isLost, ...(lost !== undefined && { lost }) }),
        ...(ignored !== undefined && (endMs <= atMs || rest.to === undefined) && { ignored })
      }))
    return { hostlessTrace: 1, lanes: this.lanes, entries }
  }
}

/** Renders the entries as a Mermaid sequence diagram. */
export const mermaidOf = (lanes: ReadonlyArray<string>, entries: ReadonlyArray<Entry>): string => {
  const plain = (text: string) => text.replace(/[#;<>\n]/g, " ")
  const used = [...lanes.keys()].filter((at) => entries.some(({ lane, to }) => lane === at || to === at))
  return [
    "sequenceDiagram",
    ...used.map((at) => `participant n${at} as ${plain(lanes[at]!)}`),
    ...entries.map(({ atMs, caption, endMs, isLost, label, lane, to }) =>
      `${to === undefined ? `Note over n${lane}` : `n${lane}${isLost || endMs === undefined ? "--x" : "->>"}n${to}`}: ${
        plain(caption ?? label)
      } (${timeOf(atMs)})`
    )
  ].join("\n  ") + "\n"
}
