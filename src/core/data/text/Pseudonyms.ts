/** Replaces account ids in text by hashes. An operator who knows an id can still find its lines. */
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js"
import { setBounded } from "../BoundedMap.ts"
import { loggable } from "./Thrown.ts"

export const pseudonymOf = (text: string): string => `#${bytesToHex(sha256(utf8ToBytes(text))).slice(0, 16)}`

const spellingsMax = 20_000
/** A shorter id also occurs by chance, so it is replaced only as a whole word, and a number only in quotes. */
const distinctLengthMin = 8

const patternOf = (spelling: string): string => {
  const literal = spelling.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&")
  if (spelling.length >= distinctLengthMin) return literal
  return /^\d+$/.test(spelling) ? `(?<=^|["'])${literal}(?=["']|$)` : `(?<!\\w)${literal}(?!\\w)`
}

/** It knows the ids that were added most recently. */
export class Pseudonyms {
  private readonly ids = new Map<string, string>()

  add(id: string): void {
    const inUrl = encodeURIComponent(id.replace(/\p{Surrogate}/gu, "\ufffd"))
    for (const spelling of [id, loggable(id), loggable(JSON.stringify(id).slice(1, -1)), inUrl]) {
      if (spelling !== "") setBounded(this.ids, spelling, id, spellingsMax)
    }
  }

  replaceIn(text: string): string {
    const found = [...this.ids.keys()].filter((one) => text.includes(one)).sort((a, b) => b.length - a.length)
    if (found.length === 0) return text
    return text.replace(new RegExp(found.map(patternOf).join("|"), "g"), (one) => pseudonymOf(this.ids.get(one)!))
  }
}
