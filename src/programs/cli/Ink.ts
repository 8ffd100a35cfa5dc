/** Terminal colours. Text stays plain if standard output is not a terminal or `NO_COLOR` is set (no-color.org). */
import { styleText } from "node:util"

/** Text styles. None of them changes the displayed width. */
export interface Ink {
  readonly bold: (text: string) => string
  readonly quiet: (text: string) => string
  readonly good: (text: string) => string
  readonly odd: (text: string) => string
  readonly bad: (text: string) => string
}

const as = (format: Parameters<typeof styleText>[0]) => (text: string): string =>
  text === "" ? text : styleText(format, text, { validateStream: false })

export const colored: Ink = { bold: as("bold"), quiet: as("dim"), good: as("green"), odd: as("yellow"), bad: as("red") }

/** No emphasis. */
export const asIs = (text: string): string => text

export const plain: Ink = { bold: asIs, quiet: asIs, good: asIs, odd: asIs, bad: asIs }

/** The styles to use for standard output. */
export const ofOutput = (): Ink => process.stdout.isTTY && (process.env.NO_COLOR ?? "") === "" ? colored : plain
