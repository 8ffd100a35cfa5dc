/**
 * Draws the last messages of a run as a time-space diagram (Lamport, "Time, Clocks and the Ordering of Events", 1978).
 * Each process is a column, time runs downwards, and each message is an arrow at its time of arrival.
 */
import type { Entry } from "./Trace.ts"

const columnWidth = 6
const wordsMax = 110

/** Frequent messages that carry little information. */
const isNoise = ({ words }: Entry): boolean =>
  /^(?:beat|announcement) |"_tag":"(?:held|holds|packed)"|link (?:up|down)|^link #\d+(?: · ack [^·]*)?$/.test(words)

/** Draws at most the last `linesMax` entries. */
export const draw = (entries: ReadonlyArray<Entry>, linesMax: number): string => {
  const shown = entries.filter((entry) => !isNoise(entry)).slice(-linesMax)
  const columns = [...new Set(shown.flatMap(({ from, to }) => [from, to].filter((name) => name !== null)))].sort()
  const head = `${" ".repeat(12)}${columns.map((name) => name.padEnd(columnWidth)).join("")}`
  return [head, ...shown.map((entry) => line(entry, columns))].join("\n")
}

const line = ({ atMs, from, to, words }: Entry, columns: ReadonlyArray<string>): string => {
  const time = `${atMs.toFixed(2).padStart(10)}  `
  return `${time}${
    lanes(from === null ? -1 : columns.indexOf(from), to === null ? null : columns.indexOf(to), columns.length)
  }${shortened(words)}`
}

const lanes = (from: number, to: number | null, count: number): string => {
  const cells: Array<string> = Array.from({ length: count * columnWidth }, (_, i) => i % columnWidth === 0 ? "│" : " ")
  if (from < 0) return `${"═".repeat(count * columnWidth - 1)} `
  if (to === null) cells[from * columnWidth] = "●"
  else {
    const left = Math.min(from, to) * columnWidth
    const right = Math.max(from, to) * columnWidth
    for (let i = left + 1; i < right; i++) cells[i] = "─"
    cells[from * columnWidth] = "○"
    cells[to * columnWidth] = to > from ? "▶" : "◀"
  }
  return cells.join("")
}

/** Abbreviates ids and truncates the text to fit a line. */
const shortened = (words: string): string => {
  const short = words
    .replace(/([0-9a-f]{4})[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g, "$1")
    .replace(/^frame \["(\w+)",\{"_tag":"([\w-]+)",?(.*)\}\]$/, "$2 $3")
    .replaceAll("\"", "")
  return short.length > wordsMax ? `${short.slice(0, wordsMax)}…` : short
}
