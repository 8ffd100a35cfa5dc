/** Format versions of stored data. `docs/formats.md` lists them all. Data without a version counts as version 1. */
import { Option, Schema } from "effect"
import { optional } from "./Optional.ts"
import { bodyReader } from "./Reading.ts"

/** Raise one of these with every change that an older release would misread. */
export const formats = {
  /**
   * The entries and snapshots of a committed game's log. From format 2, moving a seat needs its token. Format 3 is
   * written only for accounts, effects and quick match, and format 4 only by 0.4.0, during a migration. From format 5,
   * the log holds the rooms' states.
   */
  committed: 5,
  /** The registry of a cluster of runners, and the rows of its rooms. From format 2, a row may hold a difference. */
  registry: 2,
  /** The tables in PostgreSQL. */
  postgres: 1,
  /** The embedded storage's SQLite file. */
  embedded: 1,
  /** The rows of a replay for players. */
  replays: 1
} as const

/** The schema of a `format` field that may be missing, and must not be newer than `supported`. */
export const formatUpTo = (supported: number) => optional(Schema.Int.pipe(Schema.between(1, supported)))

/** The one field that every future format keeps. */
export const Versioned = Schema.Struct({ format: Schema.Int })
const readVersioned = bodyReader(Versioned)

/** The format of a MessagePack record. */
export const formatOfBody = (body: Uint8Array): number => readVersioned(body)?.format ?? 1

const readJson = Schema.decodeOption(Schema.parseJson(Schema.Record({ key: Schema.String, value: Schema.Unknown })))

/** The format in a field of a JSON file. Returns 1 for a damaged file, which its own reader then reports. */
export const formatOfJson = (text: string, field: string): number => {
  const format = Option.getOrNull(readJson(text))?.[field]
  return typeof format === "number" ? format : 1
}

/** The message with which data from a newer release is refused, or null if this release can read it. */
export const tooNew = (what: string, found: number, supported: number): string | null =>
  found <= supported
    ? null
    : `${what} has format ${found}, but this release of hostless only reads up to format ${supported}. `
      + "It was left untouched. Upgrade hostless to open it."

/**
 * Wraps the reader of a Raft entry or snapshot so that it throws on a newer format. Skipping such an entry, like any
 * other that cannot be decoded, would make this node's state differ from that of newer nodes.
 */
export const refusingNewer =
  <A>(read: (body: Uint8Array) => A | null, what: string, supported: number) => (body: Uint8Array): A | null => {
    const value = read(body)
    const refusal = value === null ? tooNew(what, formatOfBody(body), supported) : null
    if (refusal !== null) throw new Error(refusal)
    return value
  }
