/**
 * The database's rows and the checksums that detect damage.
 *
 * The checksums form a chain: each entry's covers that of the previous entry. The last one therefore verifies the whole
 * log, and a row from an older log cannot go unnoticed in a newer one.
 */
import { crc32c } from "../../../core/network/udp/Crc32c.ts"
import type { Entry, Snapshot } from "../../../core/raft/Entry.ts"
import { PeerId } from "../../../protocol/Ids.ts"
import { Configuration } from "../../../protocol/Raft.ts"
import { guard } from "../../../protocol/Validation.ts"

/** A column value as SQLite returns it. */
export type Value = number | bigint | string | Uint8Array | null
export type Row = Readonly<Record<string, Value>>

const kinds = ["command", "empty", "configuration"] as const
const nothing = new Uint8Array(0)
const text = new TextEncoder()

/** Checksum of non-negative integers followed by bytes. */
export const sumOf = (numbers: ReadonlyArray<number>, bytes: Uint8Array): number => {
  const head = numbers.length * 8
  const all = new Uint8Array(head + bytes.length)
  const view = new DataView(all.buffer)
  numbers.forEach((number, i) => view.setFloat64(i * 8, number))
  all.set(bytes, head)
  return crc32c(all, all.length)
}

export const isPeerId = guard(PeerId)
const isConfiguration = guard(Configuration)

/** Whether the value is a non-negative integer. */
export const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0

export const textOf = ({ autoLeave, learners, learnersNext, outgoing, voters }: Configuration): string =>
  JSON.stringify({ voters, outgoing, learners, learnersNext, autoLeave })

/** Returns null if the JSON is not a valid configuration. */
export const configurationOf = (json: string): Configuration | null => {
  try {
    const value: unknown = JSON.parse(json)
    return isConfiguration(value) ? value : null
  } catch {
    return null
  }
}

/** `before` is the checksum of the previous entry, or of the snapshot that replaced it. */
export const columnsOf = (entry: Entry, before: number) => {
  const data = entry._tag === "command"
    ? entry.data
    : entry._tag === "empty"
    ? nothing
    : text.encode(textOf(entry.configuration))
  const kind = kinds.indexOf(entry._tag)
  return { kind, data, sum: sumOf([before, entry.index, entry.term, kind], data) }
}

/** Decodes an entry, or returns null if the row is damaged. */
export const entryOf = ({ data, id, kind, sum, term }: Row, before: number): Entry | null => {
  const isWhole = isCount(id) && isCount(term) && isCount(kind) && data instanceof Uint8Array &&
    sum === sumOf([before, id, term, kind], data)
  if (!isWhole) return null
  switch (kinds[kind]) {
    case "command":
      return { _tag: "command", index: id, term, data }
    case "empty":
      return { _tag: "empty", index: id, term }
    case "configuration": {
      const configuration = configurationOf(Buffer.from(data).toString())
      return configuration === null ? null : { _tag: "configuration", index: id, term, configuration }
    }
    default:
      return null
  }
}

export const sumOfSnapshot = ({ configuration, data, index, term }: Snapshot): number =>
  sumOf([index, term, crc32c(data, data.length)], text.encode(textOf(configuration)))

/** Decodes a snapshot, or returns null if the row is damaged. */
export const snapshotOf = ({ configuration: json, data, position, sum, term }: Row): Snapshot | null => {
  if (!isCount(position) || !isCount(term) || typeof json !== "string" || !(data instanceof Uint8Array)) return null
  const configuration = configurationOf(json)
  if (configuration === null) return null
  const snapshot: Snapshot = { index: position, term, configuration, data }
  return sum === sumOfSnapshot(snapshot) ? snapshot : null
}
