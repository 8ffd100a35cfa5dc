/**
 * A hash of plain data that costs only as much as what has changed. `hash` runs through a whole value in sequence, while
 * this one combines the hashes of the entries. The two differ, and a checksum is never stored.
 */
import { counterpart, type Fields, movesOf } from "./checks/Counterparts.ts"
import { byKey } from "./edits/Keyed.ts"
import { depthMax, finish, isContainer, mix, mixValue } from "./StateHash.ts"

/** A value's hash. A large list or record also keeps its entries with theirs. */
type Summary = number | {
  readonly hash: number
  readonly keys: ReadonlyArray<string> | null
  readonly entries: ReadonlyArray<unknown>
  readonly parts: ReadonlyArray<Summary>
}

/** A container with fewer values is hashed again if any of them changes. */
const valuesMin = 32
const listSeed = 1
const recordSeed = 2

const hashOf = (summary: Summary): number => typeof summary === "number" ? summary : summary.hash

/** Hashes successive versions of an immutable value. */
export class Checksum {
  private last: { readonly value: unknown; readonly summary: Summary } | null = null
  private hashed = 0

  /** An unsigned 32-bit integer that depends only on the value, and not on its key order. Throws like `hash`. */
  of(value: unknown): number {
    if (this.last === null || this.last.value !== value) {
      this.hashed = 0
      this.last = { value, summary: this.summarise(value, this.last?.summary, depthMax) }
    }
    return finish(hashOf(this.last.summary))
  }

  private summarise(value: unknown, before: Summary | undefined, depthLeft: number): Summary {
    const start = this.hashed += typeof value === "string" || value instanceof Uint8Array ? 1 + (value.length >> 4) : 1
    if (!isContainer(value) || depthLeft === 0) return mixValue(0, value, depthLeft)
    const keys = Array.isArray(value) ? null : Object.keys(value)
    const entries = keys?.map((key) => (value as Fields)[key]) ?? value as ReadonlyArray<unknown>
    const known = typeof before === "object" ? before : null
    const moves = known && (keys && known.keys ? byKey(known.keys, keys, null) : movesOf(known.entries, entries))
    const parts: Array<Summary> = []
    let hash = 0
    for (let at = 0; at < entries.length; at++) {
      const entry = entries[at]
      if (entry === undefined && keys !== null) {
        parts.push(0)
        continue
      }
      const old = known === null ? undefined : counterpart(known.parts, moves, at)
      const isKept = old !== undefined && entry !== undefined && entry === counterpart(known!.entries, moves, at)
      const part = isKept ? old : this.summarise(entry, old, depthLeft - 1)
      parts.push(part)
      hash = keys === null ? mix(hash, hashOf(part)) : hash + finish(mixValue(hashOf(part), keys[at], 0)) | 0
    }
    hash = mix(keys === null ? listSeed : recordSeed, hash)
    return known === null && this.hashed - start < valuesMin ? hash : { hash, keys, entries, parts }
  }
}
