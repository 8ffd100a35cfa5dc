/** Tells the kinds of plain data apart. Effect's predicates count bytes as a record, and the core may not import them. */

type Fields = Readonly<Record<string, unknown>>

/** A record, an array or bytes. */
export const isObject = (value: unknown): value is Fields => typeof value === "object" && value !== null

export const isRecord = (value: unknown): value is Fields =>
  isObject(value) && !Array.isArray(value) && !(value instanceof Uint8Array)
