/**
 * The keys of a room's commands. They are in every snapshot, so an entry has only 16 bytes: 11 of the key's SHA-256, 4 of
 * the command's hash, and the number of its refusal among the page's reasons, or 0. A page is dropped only when its space
 * is needed, so a wrong clock alone forgets nothing.
 */
import { sha256 } from "@noble/hashes/sha2.js"
import { concatBytes, utf8ToBytes } from "@noble/hashes/utils.js"
import { keyBytes, type KeyPage, keyPagesMax, keysPerPage } from "../../protocol/BackendRecord.ts"
import { hash } from "../data/StateHash.ts"

type Pages = ReadonlyArray<KeyPage>

export const keptDays = 7
export const keysMax = keysPerPage * keyPagesMax

const digestBytes = 11
/** All but the newest few pages of keys remember that a command was refused, but not why. */
const pagesWithReasons = 5

/** An entry without its last byte. */
export const markOf = (key: string, command: unknown): Uint8Array => {
  const sum = hash(command)
  const digest = sha256(utf8ToBytes(JSON.stringify(key))).subarray(0, digestBytes)
  return concatBytes(digest, Uint8Array.of(sum >>> 24, sum >>> 16, sum >>> 8, sum))
}

/** What became of the command with this key. Null if the key is new, and `other` if another command has used it. */
export const find = (pages: Pages, mark: Uint8Array): { readonly refusal: string | null } | "other" | null => {
  for (const { entries, reasons } of pages) {
    for (let at = 0; at < entries.length; at += keyBytes) {
      let equal = 0
      while (equal < mark.length && entries[at + equal] === mark[equal]) equal++
      if (equal < digestBytes) continue
      if (equal < mark.length) return "other"
      const number = entries[at + equal]!
      return { refusal: number === 0 ? null : reasons[number - 1] ?? "The game has refused this command." }
    }
  }
  return null
}

const isFull = ({ entries }: KeyPage): boolean => entries.length >= keysPerPage * keyBytes

/** The time from which another key fits, in milliseconds since 1970. */
export const freeAtMs = (pages: Pages): number =>
  pages.length < keyPagesMax || !isFull(pages.at(-1)!) ? 0 : pages[0]!.atMs + keptDays * 24 * 60 * 60 * 1_000

export const including = (pages: Pages, mark: Uint8Array, refusal: string | null, atMs: number): Pages => {
  const last = pages.at(-1)
  const open = last === undefined || isFull(last) ? undefined : last
  const reasons = [...new Set([...open?.reasons ?? [], ...refusal === null ? [] : [refusal]])]
  const number = Uint8Array.of(refusal === null ? 0 : reasons.indexOf(refusal) + 1)
  const entries = concatBytes(open?.entries ?? new Uint8Array(), mark, number)
  const page = { atMs: Math.max(atMs, open?.atMs ?? 0), entries, reasons }
  if (open !== undefined) return [...pages.slice(0, -1), page]
  const older = pages.map((one, at) => at === pages.length - pagesWithReasons ? { ...one, reasons: [] } : one)
  return [...older, page].slice(-keyPagesMax)
}
