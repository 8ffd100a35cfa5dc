/** Lays a page of the help out for a terminal. It imports nothing, so that `hostless --help` loads no command. */
import type { Ink } from "./Ink.ts"

export interface Entry {
  readonly name: string
  readonly text: string
  /** The values of an option that takes one of a fixed set. */
  readonly choices?: ReadonlyArray<string>
}

export interface HelpPage {
  readonly usage: string
  readonly description: string
  readonly sections: ReadonlyArray<readonly [title: string, entries: ReadonlyArray<Entry>]>
}

const indented = (entries: ReadonlyArray<Entry>, ink: Ink, columns: number): ReadonlyArray<string> => {
  const left = Math.min(30, Math.max(...entries.map(({ name }) => name.length)))
  return entries.flatMap(({ name, text }) => {
    const lines = wrap(text, Math.max(30, columns - left - 4))
    const hanging = lines.map((line) => `  ${" ".repeat(left)}  ${line}`)
    return name.length > left
      ? [`  ${ink.bold(name)}`, ...hanging]
      : [`  ${ink.bold(name)}${" ".repeat(left - name.length)}  ${lines[0] ?? ""}`.trimEnd(), ...hanging.slice(1)]
  })
}

const wrap = (text: string, columns: number): ReadonlyArray<string> => {
  const lines: Array<string> = []
  for (const word of text.split(" ")) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + 1 + word.length <= columns) lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}

/** The width of the help on standard output. */
export const columnsOfOutput = (): number => Math.min(process.stdout.columns ?? 100, 120)

export const render = ({ description, sections, usage }: HelpPage, ink: Ink, columns: number): string =>
  [
    ink.bold(usage),
    "",
    ...wrap(description, columns),
    ...sections.flatMap(([title, entries]) =>
      entries.length === 0 ? [] : ["", ink.bold(title), ...indented(entries, ink, columns)]
    )
  ].join("\n")
