/**
 * A small file next to the database that records how many commits are known to be synced.
 *
 * A write-ahead log cut short by a crash looks the same as one that lost its end later. To distinguish them, the commit
 * number is written here after each sync. This file needs no sync of its own: it never claims more than is on disk, and
 * it survives a killed process. A database that is behind its mark has lost acknowledged data.
 */
import * as Fs from "node:fs"
import { crc32c } from "../../../core/network/udp/Crc32c.ts"

const magic = 0x68736d6b
const bytes = 24

export interface Mark {
  readonly writes: number
  /** Checksum of the state row after that commit. */
  readonly sum: number
}

const encode = ({ sum, writes }: Mark): Buffer => {
  const buffer = Buffer.alloc(bytes)
  buffer.writeUInt32BE(magic, 0)
  buffer.writeUInt32BE(1, 4)
  buffer.writeDoubleBE(writes, 8)
  buffer.writeUInt32BE(sum, 16)
  buffer.writeUInt32BE(crc32c(buffer, 20), 20)
  return buffer
}

/** Returns null if the file is missing and `damaged` if it is invalid. Throws file system errors. */
export const read = (path: string): Mark | "damaged" | null => {
  if (!Fs.existsSync(path)) return null
  if (Fs.statSync(path).size !== bytes) return "damaged"
  const buffer = Fs.readFileSync(path)
  const mark: Mark = { writes: buffer.readDoubleBE(8), sum: buffer.readUInt32BE(16) }
  return Number.isSafeInteger(mark.writes) && encode(mark).equals(buffer) ? mark : "damaged"
}

/** Replaces the file and syncs it, but not its directory. */
export const create = (path: string, mark: Mark): void => {
  const next = `${path}.new`
  const file = Fs.openSync(next, "w", 0o600)
  try {
    Fs.writeSync(file, encode(mark), 0, bytes, 0)
    Fs.fsyncSync(file)
  } finally {
    Fs.closeSync(file)
  }
  Fs.renameSync(next, path)
}

export type Marker = ReturnType<typeof open>

export const open = (path: string) => {
  const file = Fs.openSync(path, "r+")
  return {
    /** Call only for a commit that has been synced. */
    set: (mark: Mark): void => void Fs.writeSync(file, encode(mark), 0, bytes, 0),
    close: (): void => Fs.closeSync(file)
  }
}
