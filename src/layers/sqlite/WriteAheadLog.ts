/** Reads SQLite's write-ahead log (SQLite file format, section 4.1). */
import * as Fs from "node:fs"

export const pageBytes = 4_096
export const logHeaderBytes = 32
const frameHeaderBytes = 24
const frameBytes = frameHeaderBytes + pageBytes

/** The numbers of the pages in the log. */
export const pagesIn = (log: number): ReadonlySet<number> => {
  const pages = new Set<number>()
  const header = Buffer.alloc(4)
  const { size } = Fs.fstatSync(log)
  for (let at = logHeaderBytes; at + frameBytes <= size; at += frameBytes) {
    Fs.readSync(log, header, 0, header.length, at)
    pages.add(header.readUInt32BE(0))
  }
  return pages
}

/** The first word of a log whose checksums read it as big-endian words. */
const bigEndianMagic = 0x377f0683

/** Whether the `parts` of a log lead from one stored checksum to the other. */
const follows = (log: Buffer, before: Buffer, parts: ReadonlyArray<Buffer>, after: Buffer): boolean => {
  const isBigEndian = log.readUInt32BE(0) === bigEndianMagic
  const wordOf = (part: Buffer, at: number): number => isBigEndian ? part.readUInt32BE(at) : part.readUInt32LE(at)
  let first = before.readUInt32BE(0)
  let second = before.readUInt32BE(4)
  for (const part of parts) {
    for (let at = 0; at < part.length; at += 8) {
      first = first + wordOf(part, at) + second >>> 0
      second = second + wordOf(part, at + 4) + first >>> 0
    }
  }
  return first === after.readUInt32BE(0) && second === after.readUInt32BE(4)
}

/**
 * SQLite takes the first invalid frame for the end of the log, as after a power cut. But a power cut tears only the last
 * transaction. If two more end after that frame, acknowledged ones would be lost, and this returns the frame's offset.
 */
export const damageIn = (log: Buffer): number | null => {
  if (log.length < logHeaderBytes) return null
  const hasHeader = follows(log, Buffer.alloc(8), [log.subarray(0, 24)], log.subarray(24))
  let invalidAt = hasHeader ? null : 0
  let commits = 0
  let sum = log.subarray(24)
  let lastPage = log.subarray(0, 0)
  for (let at = logHeaderBytes; at + frameBytes <= log.length; at += frameBytes) {
    const header = log.subarray(at, at + frameHeaderBytes)
    const page = log.subarray(at + frameHeaderBytes, at + frameBytes)
    // Frames from before the last checkpoint have another salt.
    const isCurrent = !hasHeader || header.subarray(8, 16).equals(log.subarray(16, 24))
    const isValid = isCurrent && follows(log, sum, [header.subarray(0, 8), page], header.subarray(16))
    if (!isValid) invalidAt ??= at
    // SQLite may repeat a transaction's last frame to fill a sector.
    else if (invalidAt !== null && header.readUInt32BE(4) !== 0 && !page.equals(lastPage)) commits++
    sum = header.subarray(16)
    lastPage = page
  }
  return commits >= 2 ? invalidAt : null
}
