/** Frozen copies of successive states, which share their unchanged objects as the states do. */
import {
  counterpart,
  fieldOf,
  type Fields,
  movesOf,
  narrowed,
  noEntries,
  noFields
} from "../core/data/checks/Counterparts.ts"
import { kindOf, stateDepthMax } from "../core/data/Plain.ts"
import { isContainer, isEqual, sameBytes } from "../core/data/StateHash.ts"
import { isRecord } from "../protocol/Records.ts"

type List = ReadonlyArray<unknown>

/** The indexes of `list` outside the runs that it shares with `other`, each with its counterpart there. */
const changesOf = (
  other: List,
  list: List,
  kept?: Parameters<typeof narrowed>[2]
): ReadonlyArray<readonly [number, unknown]> => {
  const places: Array<number> = []
  let end = 0
  const { fresh, gone } = narrowed(other, list, (from, at, length) => {
    while (end < at) places.push(end++)
    end += length
    kept?.(from, at, length)
  })
  while (end < list.length) places.push(end++)
  const moves = movesOf(gone, fresh)
  return places.map((at, index) => [at, counterpart(gone, moves, index)])
}

export class FrozenCopies {
  private readonly copies = new WeakMap<object, object>()
  /** The copies that are, or may contain, byte arrays. Those cannot be frozen. */
  private readonly withBytes = new WeakSet<object>()

  has(value: unknown): boolean {
    return this.copies.has(value as object)
  }

  /** The value as it was when it was first seen. `before` is an earlier version, which only saves time. */
  of(value: unknown, before?: unknown, depthLeft: number = stateDepthMax): unknown {
    if (typeof value !== "object" || value === null) return value
    const known = this.copies.get(value)
    if (known !== undefined || kindOf(value) !== null || depthLeft === 0) return known ?? value
    const isBytes = value instanceof Uint8Array
    const copy: object = isBytes ? new Uint8Array(value) : Array.isArray(value) ? [...value] : { ...value }
    const earlier = this.copies.get(before as object)
    this.copies.set(value, copy)
    if (isBytes || this.withBytes.has(earlier!)) this.withBytes.add(copy)
    if (isBytes) return copy
    const copied = (part: unknown, old: unknown): unknown => {
      const inner = this.of(part, old, depthLeft - 1)
      if (this.withBytes.has(inner as object)) this.withBytes.add(copy)
      return inner
    }
    if (Array.isArray(copy)) {
      const olds = Array.isArray(earlier) ? before as List : noEntries
      const keep = (from: number, at: number, length: number): void => {
        for (let step = 0; step < length; step++) copy[at + step] = (earlier as List)[from + step]
      }
      const changes = copy.some((part) => typeof part === "object") ? changesOf(olds, value as List, keep) : []
      for (const [at, old] of changes) copy[at] = copied(copy[at], old)
    } else {
      const fields = copy as Record<string, unknown>
      const olds = isRecord(earlier) ? before as Fields : noFields
      for (const key of Object.keys(fields)) {
        const old = fieldOf(olds, key)
        fields[key] = fields[key] === old && old !== undefined ? (earlier as Fields)[key] : copied(fields[key], old)
      }
    }
    return Object.freeze(copy)
  }

  /** Whether the byte arrays in a value still equal those in its copy. */
  hasSameBytes(value: unknown, copy: unknown): boolean {
    if (!this.withBytes.has(copy as object)) return true
    if (!isContainer(copy)) return sameBytes(value, copy)
    return isContainer(value) &&
      Object.keys(copy).every((key) => this.hasSameBytes((value as Fields)[key], (copy as Fields)[key]))
  }
}

/** Whether a value equals its copy, apart from the parts that live on in `next`. */
export const leavesIntact = (value: unknown, copy: unknown, next: unknown): boolean => {
  if (value === next) return true
  if (Array.isArray(value) && Array.isArray(copy) && Array.isArray(next) && typeof value[0] === "object") {
    return value.length === copy.length &&
      changesOf(next, value).every(([at, successor]) => leavesIntact(value[at], copy[at], successor))
  }
  if (!isRecord(value) || !isRecord(copy) || !isRecord(next)) return isEqual(value, copy)
  const keys = Object.keys(value)
  return keys.length === Object.keys(copy).length && keys.every((key) => leavesIntact(value[key], copy[key], next[key]))
}
