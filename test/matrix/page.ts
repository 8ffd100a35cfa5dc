/** Reads docs/features.md. Its table supplies the cases of the tests in this folder. */
import { readFileSync } from "node:fs"
import { assert } from "vitest"

const page = readFileSync(new URL("../../docs/features.md", import.meta.url), "utf8")

/** The rows of the table whose first column has this title, starting with the titles. Links are reduced to their text. */
const tableOf = (title: string): ReadonlyArray<ReadonlyArray<string>> =>
  page.split("\n\n").find((block) => block.startsWith(`| ${title} `))!.trim().split("\n").filter((_, at) => at !== 1)
    .map((row) => row.replace(/\[(.+?)\]\(.+?\)/g, "$1").split("|").slice(1, -1).map((cell) => cell.trim()))

const [titles, ...rows] = tableOf("Feature")

export const table = rows.flatMap(([feature, ...answers]) =>
  answers.map((answer, at) => ({ feature: feature!.toLowerCase(), way: titles![at + 1]!, answer }))
)

export const nameOf = ({ feature, way }: { readonly feature: string; readonly way: string }) =>
  `${feature}, ${way.toLowerCase()}`

/** By the name of each cell that is not a plain `yes`, the words that the page quotes from its message. */
export const quotes = new Map(tableOf("Case").slice(1).map(([name, , quote]) => [name!.toLowerCase(), quote!]))

export const assertQuoted = (cell: string, message: string) => assert.include(message, quotes.get(cell)!)
