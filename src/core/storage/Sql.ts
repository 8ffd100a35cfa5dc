/** SQL statements with their values kept apart, for SQLite and PostgreSQL alike. */

export type SqlValue = string | number | Uint8Array | null

/** The text of a statement, with a value between every two parts. */
export interface Statement {
  readonly parts: ReadonlyArray<string>
  readonly values: ReadonlyArray<SqlValue>
}

export type SqlRows = ReadonlyArray<Readonly<Record<string, unknown>>>

export type Piece = SqlValue | Statement

const isStatement = (piece: Piece): piece is Statement =>
  typeof piece === "object" && piece !== null && "parts" in piece

/** A tag for statements. One that is inserted becomes part of the text, and anything else a value. */
export const sql = (texts: ReadonlyArray<string>, ...pieces: ReadonlyArray<Piece>): Statement => {
  const parts = [texts[0]!]
  const values: Array<SqlValue> = []
  pieces.forEach((piece, at) => {
    const inner = isStatement(piece) ? piece : { parts: ["", ""], values: [piece] }
    parts.push(parts.pop()! + inner.parts[0], ...inner.parts.slice(1))
    parts.push(parts.pop()! + texts[at + 1])
    values.push(...inner.values)
  })
  return { parts, values }
}

export const joined = (pieces: ReadonlyArray<Piece>, separator = ", "): Statement =>
  sql(["", ...pieces.slice(1).map(() => separator), ""], ...pieces)
