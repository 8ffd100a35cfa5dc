/**
 * Keeps rooms and accounts out of the text of statements, which PostgreSQL logs when one fails.
 *
 * Only a single statement can have parameters, but a transaction's statements have to travel in one message. So the values
 * go first, as parameters that become settings of the transaction, and the statements read those. A long value goes in
 * pieces, each of which the server acknowledges, so a slow upload can be told from a dead connection.
 */

export interface BoundStatements {
  readonly text: string
  /** None is longer than `pieceLength`. */
  readonly values: ReadonlyArray<string>
}

export type Statements = string | BoundStatements

/** Returns an expression of type `text`. A connection remembers the name of every setting, so bind columns and not cells. */
export type Bind = (value: string) => string

export const pieceLength = 64 * 1024

const settingOf = (index: number): string => `'hostless.value_${index}'`

const isHighSurrogate = (code: number): boolean => (code & 0xfc00) === 0xd800

export const withValues = (write: (bind: Bind) => string): BoundStatements => {
  const values: Array<string> = []
  const bindPiece: Bind = (piece) => `current_setting(${settingOf(values.push(piece))})`
  const text = write((value) => {
    if (value.length <= pieceLength) return bindPiece(value)
    const pieces: Array<string> = []
    for (let start = 0; start < value.length;) {
      // A piece must not end within a character.
      const end = start + pieceLength - Number(isHighSurrogate(value.charCodeAt(start + pieceLength - 1)))
      pieces.push(bindPiece(value.slice(start, end)))
      start = end
    }
    return `array_to_string(ARRAY[${pieces}], '')`
  })
  return { text, values }
}

export interface Upload {
  readonly text: string
  readonly values: Array<string>
}

/** The queries that hand the values to the transaction, at least one. Each also returns whether the server `isStandby`. */
export const uploadsOf = ({ values }: BoundStatements): ReadonlyArray<Upload> => {
  const first = (): { text: string; values: Array<string> } => (
    { text: `SELECT pg_is_in_recovery() AS "isStandby"`, values: [] }
  )
  const uploads = [first()]
  let length = 0
  values.forEach((value, at) => {
    if (length + value.length > pieceLength) {
      uploads.push(first())
      length = 0
    }
    const upload = uploads.at(-1)!
    upload.text += `, set_config(${settingOf(at + 1)}, $${upload.values.push(value)}, true) IS NULL`
    length += value.length
  })
  return uploads
}

export const base64 = (bytes: Uint8Array | string): string =>
  (typeof bytes === "string" ? Buffer.from(bytes) : bytes).toBase64()
