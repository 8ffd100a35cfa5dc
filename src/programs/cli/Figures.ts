/** Distributions, tables and progress output for benchmarks and reports. */
import { Console, Effect } from "effect"
import * as ExitCode from "./ExitCode.ts"

export interface Distribution {
  readonly samples: number
  readonly p50: number | null
  readonly p90: number | null
  readonly p99: number | null
  readonly max: number | null
}

/** Nearest-rank percentiles, rounded to `digits` decimal places. */
export const distribution = (values: ReadonlyArray<number>, digits = 1): Distribution => {
  const unit = 10 ** digits
  const sorted = [...values].sort((a, b) => a - b)
  const at = (share: number) =>
    sorted.length === 0
      ? null
      : Math.round(sorted[Math.min(sorted.length - 1, Math.ceil(share * sorted.length) - 1)]! * unit) / unit
  return { samples: sorted.length, p50: at(0.5), p90: at(0.9), p99: at(0.99), max: at(1) }
}

/** The header row of a table of distributions. */
export const titles = (what: string): ReadonlyArray<string> => [what, "p50", "p90", "p99", "max", "samples"]

/** `1 run` or `2 runs`. */
export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? "" : "s"}`

/** A dash where nothing was measured. */
export const cell = (value: number | null): string => value === null ? "–" : `${value}`

/** A distribution as a row under `titles`. */
export const row = (name: string, { max, p50, p90, p99, samples }: Distribution): ReadonlyArray<string> => [
  name,
  ...[p50, p90, p99, max].map(cell),
  `${samples}`
]

/** A table with a header row, columns padded. */
export const table = (rows: ReadonlyArray<ReadonlyArray<string>>): string => {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)))
  const line = (row: ReadonlyArray<string>) =>
    row.map((cell, column) => column === 0 ? cell.padEnd(widths[column]!) : cell.padStart(widths[column]!)).join("  ")
  return [line(rows[0]!), widths.map((width) => "─".repeat(width)).join("  "), ...rows.slice(1).map(line)].join("\n")
}

/** Shows progress on stderr: one updating line on a terminal, and plain lines otherwise. */
export const progress = (done: number, total: number, note: string): void => {
  const width = 30
  const filled = Math.round(width * done / Math.max(1, total))
  const bar = `${"█".repeat(filled)}${"░".repeat(width - filled)} ${done}/${total}  ${note}`
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[2K${bar}${done === total ? "\n" : ""}`)
  else if (done === total || done % 10 === 0) process.stderr.write(`${bar}\n`)
}

/** Prints a report as text or JSON, and fails unless it is sound. */
export const printReport =
  <Report>(
    { json }: { readonly json: boolean },
    describe: (report: Report) => string,
    isSound: (report: Report) => boolean
  ) =>
  (report: Report): Effect.Effect<void> =>
    Effect.zipRight(
      Console.log(json ? JSON.stringify(report, null, 2) : describe(report)),
      isSound(report) ? Effect.void : ExitCode.failed
    )
