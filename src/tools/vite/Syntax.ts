/** What the plugin's transforms share. They keep the position of every statement, so a module's source map remains valid. */

/** A node of an ESTree syntax tree. */
export type Syntax = {
  readonly type: string
  readonly start: number
  readonly end: number
  // oxlint-disable-next-line typescript/no-explicit-any -- each version of Vite has its own types for it
  readonly [field: string]: any
}

export interface Program {
  readonly body: ReadonlyArray<object>
}

/** The name of an identifier, or of a string in its place. */
export const nameOf = (node: Syntax): string => node["name"] ?? node["value"]

/** Replaces these statements with empty ones. */
export const without = (code: string, statements: ReadonlyArray<Syntax>): string =>
  statements.reduce(
    (text, { end, start }) =>
      `${text.slice(0, start)};${text.slice(start + 1, end).replace(/[^\n]/g, " ")}${text.slice(end)}`,
    code
  )
