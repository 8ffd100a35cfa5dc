/**
 * The stored form of one bucket of the index, in three of the journal's frames: the names of the rooms and their files,
 * the entries' numbers as 64-bit floats, and their `Sleeper`s. Start-up parses only the first two.
 */
import { joined } from "../../../protocol/Bytes.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { frameBytesMax, FrameWriter, readFrames } from "../journal/Frames.ts"
import { bytesOf, type IndexEntry } from "./IndexEntry.ts"

/** The frames' kind. Raise it with any change to this layout, to `Sleeper` or to the terms: other formats are rebuilt. */
const format = 1
/** No name of a room or a file contains it. */
const separator = "/"

/** Every entry must have a file. Those that do not fit are left out, so start-up reads their files. */
export const encode = (entries: ReadonlyArray<IndexEntry>): Uint8Array => {
  const names: Array<string> = []
  const numbers: Array<number> = []
  const records: Array<Uint8Array> = []
  let size = 0
  for (const entry of entries) {
    const { endedAtMs, file, hash, oldestVersion, room, terms, version, wakeAtMs } = entry
    const record = bytesOf(entry)
    size += record.length + 8 * terms.length
    if (size > frameBytesMax) break
    names.push(room, file!)
    numbers.push(hash, version, oldestVersion, wakeAtMs, endedAtMs ?? -1, record.length, terms.length, ...terms)
    records.push(record)
  }
  const view = new DataView(new ArrayBuffer(8 * numbers.length))
  numbers.forEach((value, at) => view.setFloat64(8 * at, value, true))
  const bodies = [new TextEncoder().encode(names.join(separator)), new Uint8Array(view.buffer), joined(records)]
  return new FrameWriter().write(bodies.map((body) => ({ kind: format, body })))
}

/** Null if the segment is incomplete, damaged or of another format. */
export const decode = (bytes: Uint8Array): ReadonlyArray<IndexEntry> | null => {
  const { ending, frames } = readFrames(bytes)
  if (ending !== "whole" || frames.length !== 3 || frames.some(({ kind }) => kind !== format)) return null
  const [text, numbers, record] = frames.map(({ body }) => body) as [Uint8Array, Uint8Array, Uint8Array]
  const names = new TextDecoder().decode(text).split(separator)
  const view = new DataView(numbers.buffer, numbers.byteOffset, numbers.length)
  const entries: Array<IndexEntry> = []
  let offset = -8
  let end = 0
  const next = (): number => {
    offset += 8
    return view.getFloat64(offset, true)
  }
  for (let at = 1; at < names.length; at += 2) {
    const hash = next()
    const version = next()
    const oldestVersion = next()
    const wakeAtMs = next()
    const endMs = next()
    const start = end
    end += next() | 0
    const terms = Array<number>(next())
    for (let term = 0; term < terms.length; term++) terms[term] = next() | 0
    const room = names[at - 1] as RoomId
    const endedAtMs = endMs < 0 ? null : endMs
    entries.push({
      room,
      file: names[at]!,
      hash,
      version,
      oldestVersion,
      wakeAtMs,
      endedAtMs,
      terms,
      record,
      start,
      end
    })
  }
  return entries
}
