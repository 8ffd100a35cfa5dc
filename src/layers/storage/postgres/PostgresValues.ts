/**
 * Keeps rooms and accounts out of the text of statements, which PostgreSQL logs when one fails.
 *
 * Only a single statement can have parameters, but a transaction's statements have to travel in one message. So the values
 * go first, as parameters that become settings of the transaction, and the statements read those.
 */

export interface BoundStatements {
  readonly text: string
  readonly values: ReadonlyArray<string>
}

export type Statements = string | BoundStatements

/** Returns an expression of type `text`. A connection remembers the name of every setting, so bind columns and not cells. */
export type Bind = (value: string) => string

const settingOf = (index: number): string => `'hostless.value_${index}'`

export const withValues = (write: (bind: Bind) => string): BoundStatements => {
  const values: Array<string> = []
  const text = write((value) => `current_setting(${settingOf(values.push(value))})`)
  return { text, values }
}

/** The query that hands the values to the transaction. */
export const settingsOf = ({ values }: BoundStatements): { text: string; values: Array<string> } => ({
  text: `SELECT ${values.map((_, at) => `set_config(${settingOf(at + 1)}, $${at + 1}, true) IS NULL`)}`,
  values: [...values]
})

export const base64 = (bytes: Uint8Array | string): string => Buffer.from(bytes).toString("base64")
