/** Text tables for a terminal. Each column is as wide as its widest cell. */
import { readable } from "../../protocol/Ids.ts"
import { asIs, type Ink } from "./Ink.ts"

export interface Column<Row> {
  readonly title: string
  readonly cell: (row: Row) => string
  /** @default "left" */
  readonly align?: "left" | "right"
  /** The style of a cell. Plain if absent. */
  readonly ink?: (row: Row) => (text: string) => string
}

const wide =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]|\p{Emoji_Presentation}/u

/** The number of cells that the text takes in a typical terminal. */
export const width = (text: string): number => {
  let cells = 0
  for (const sign of text) cells += /\p{M}|[\u200c\u200d]/u.test(sign) ? 0 : wide.test(sign) ? 2 : 1
  return cells
}

const pad = (text: string, cells: number, align: "left" | "right"): string => {
  const space = " ".repeat(Math.max(0, cells - width(text)))
  return align === "left" ? text + space : space + text
}

/** The header and the rows, each indented by two spaces. Empty if there are no rows. */
export const format = <Row>(
  columns: ReadonlyArray<Column<Row>>,
  rows: ReadonlyArray<Row>,
  ink: Ink
): ReadonlyArray<string> => {
  if (rows.length === 0) return []
  const cells = rows.map((row) => columns.map((column) => readable(column.cell(row))))
  const widths = columns.map((column, i) =>
    cells.reduce((most, line) => Math.max(most, width(line[i]!)), width(column.title))
  )
  const line = (texts: ReadonlyArray<string>, inks: ReadonlyArray<(text: string) => string>): string =>
    `  ${columns.map((column, i) => inks[i]!(pad(texts[i]!, widths[i]!, column.align ?? "left"))).join("  ")}`.trimEnd()
  return [
    line(columns.map((column) => column.title), columns.map(() => ink.quiet)),
    ...rows.map((row, i) => line(cells[i]!, columns.map((column) => column.ink?.(row) ?? asIs)))
  ]
}
