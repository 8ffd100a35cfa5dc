/** Decides which entries of a recording get a label in the diagram, and what it says. */
import { countUpTo, type Recording } from "../../core/diagnosis/trace/Recording.ts"
import { collapse, type Repeat, timesOf, togetherMs } from "../../core/diagnosis/trace/Repeats.ts"
import { isRoutine, type Translate } from "../../core/diagnosis/trace/Words.ts"
import type { Entry, Kind } from "../../protocol/Trace.ts"

export interface Outlook {
  readonly nowMs: number
  /** Pixels per second during quiet periods. */
  readonly zoom: number
  readonly show: ReadonlyArray<Kind>
  /** The highlighted entries. */
  readonly marked: ReadonlyArray<Entry>
}

/** An entry that takes part in the layout. Of a repeated message, only the first has a text. */
export interface Labelled {
  readonly entry: Entry
  readonly text: string | null
  /** `first` includes the other arrows of a broadcast. A `repeat` is drawn thin, and the rest only add to the count. */
  readonly copy: "first" | "repeat" | "hidden"
}

/** From this zoom on, there is room to label every tick's messages. */
const detailedZoom = 3_000
const labelledMax = 500

export const isShown = ({ kind, to }: Entry, show: Outlook["show"]): boolean => to === undefined || show.includes(kind)

export const wasIgnored = ({ endMs = Infinity, ignored }: Entry, nowMs: number): boolean =>
  ignored !== undefined && endMs <= nowMs

const isNotable = (entry: Entry, { nowMs, zoom }: Outlook): boolean =>
  !isRoutine(entry) || wasIgnored(entry, nowMs) ||
  (entry.caption !== undefined && (entry.kind === "input" || (entry.kind === "log" && zoom >= detailedZoom)))

/** The text of a label or of a line in the event list, with its count and the reason if every copy was lost. */
export const labelOf = (repeat: Repeat, nowMs: number, translate: Translate): string => {
  const { entries, text } = repeat
  const isLost = entries.every(({ endMs = Infinity, lost }) => lost !== undefined && endMs <= nowMs)
  return `${translate(text)}${timesOf(repeat)}${isLost ? ` (lost: ${entries[0]!.lost})` : ""}`
}

/** The notable entries from `fromMs` up to the present, in order. */
export const labelledIn = (
  recording: Recording,
  outlook: Outlook,
  fromMs: number,
  translate: Translate
): ReadonlyArray<Labelled> => {
  const { entries } = recording
  const { marked, nowMs, show } = outlook
  const lanes = recording.lanesAt(nowMs)
  const notable = entries.slice(countUpTo(entries, fromMs), countUpTo(entries, nowMs)).filter((entry) =>
    isNotable(entry, outlook) && (isShown(entry, show) || marked.includes(entry)) &&
    lanes.includes(entry.lane) && lanes.includes(entry.to ?? entry.lane)
  ).slice(-labelledMax)
  const labelled = new Map<Entry, Labelled>()
  for (const repeat of collapse(notable)) {
    const first = repeat.entries[0]!
    const last = repeat.entries.at(-1)!
    for (const entry of repeat.entries) {
      const isFirst = entry === first || (entry.to !== first.to && entry.atMs - first.atMs <= togetherMs)
      // Routine messages show their last copy too, because the time that they span is what matters about them.
      const isDrawn = entry.to !== undefined &&
        (marked.includes(entry) || (isRoutine(entry) && entry.atMs === last.atMs))
      const text = entry === first ? labelOf(repeat, nowMs, translate) : null
      labelled.set(entry, { entry, text, copy: isFirst ? "first" : isDrawn ? "repeat" : "hidden" })
    }
  }
  return notable.map((entry) => labelled.get(entry)!)
}
