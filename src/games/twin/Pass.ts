/**
 * The pass after a rule. It compares a twin with its state and builds the next state, which shares all that is unchanged. It also
 * leaves the twin as a restart would build it from that state: a tree of ordinary objects in their stored form, none of which
 * anybody else has made.
 */
import { stateDepthMax, storedScalar } from "../../core/data/Plain.ts"
import { sameBytes } from "../../core/data/StateHash.ts"
import { type Fields, isMirrored, Mirror, ofBytes, partsByEntry, partsByKey, twinOf, valueOf } from "./Mirror.ts"
import { sameItems, type Shape, shapeOf } from "./Shape.ts"

/** An object that a rule has left in its state, and the object that has taken its place in the twin. */
export interface Copied {
  readonly source: object
  readonly copy: object
  /** False if the twin had the object in this place before the rule. */
  readonly isInserted: boolean
}

/** No state can be stored with a longer list. `list[id] = …` makes one at no cost, but its copy would fill the memory. */
const lengthMax = 0x100_0000

/** Like `Object.is`, which is a call. NaN takes the slow path. */
const isUnchanged = (now: unknown, old: unknown): boolean => now === old && (now !== 0 || 1 / now > 0)

const wordBytes = 4
const longBytesMin = 256

/** A twin's bytes are compared after every rule, so long ones go by words. */
const hasSameBytes = (a: Uint8Array, b: Uint8Array): boolean => {
  if (a.length !== b.length) return false
  if (a.length < longBytesMin || (a.byteOffset | b.byteOffset) % wordBytes !== 0) return sameBytes(a, b)
  const count = Math.floor(a.length / wordBytes)
  const wordsOfA = new Int32Array(a.buffer, a.byteOffset, count)
  const wordsOfB = new Int32Array(b.buffer, b.byteOffset, count)
  for (let at = 0; at < count; at++) if (wordsOfA[at] !== wordsOfB[at]) return false
  return sameBytes(a.subarray(count * wordBytes), b.subarray(count * wordBytes))
}

const recordOf = (twin: object, keys: ReadonlyArray<string>, parts: ReadonlyArray<unknown>): object => {
  const record: Fields = { ...twin }
  for (let at = 0; at < parts.length; at++) {
    const part = parts[at]
    if (part instanceof Mirror) record[keys[at]!] = part.value
  }
  return record
}

export class Pass {
  /** Set at a cycle. The rest is then left as it is, for the check of the state to refuse, and the twin is of no further use. */
  isTooDeep = false

  constructor(private readonly copied: Array<Copied> | null = null) {}

  /** The mirror or scalar for what a rule has left in the place of `old`. It uses `old` up. */
  settle(now: unknown, old: unknown, depthLeft: number = stateDepthMax): unknown {
    if (typeof now !== "object" || now === null) return storedScalar(now)
    const isOwn = old instanceof Mirror && old.twin === now
    if (isOwn && this.update(old, depthLeft)) return old
    if (!isMirrored(now)) return now
    this.isTooDeep ||= depthLeft === 0 && !(now instanceof Uint8Array)
    if (this.isTooDeep) return now
    const mirror = now instanceof Uint8Array
      ? this.copyBytes(now, old)
      : Array.isArray(now)
      ? this.copyList(now, old, depthLeft - 1)
      : this.copyRecord(now, old, depthLeft - 1)
    this.copied?.push({ source: now, copy: mirror.twin, isInserted: !isOwn })
    return mirror
  }

  /** Keeps the twin's object. Returns false if that has to be copied, because it has changed its shape or is frozen. */
  private update(mirror: Mirror, depthLeft: number): boolean {
    const { shape, twin } = mirror
    if (!Reflect.isExtensible(twin)) return false
    if (shape !== null) return shape.confirm?.(twin, mirror.parts) || this.updateRecord(mirror, shape, depthLeft - 1)
    if (Array.isArray(twin)) return this.updateList(mirror, twin, depthLeft - 1)
    if (!hasSameBytes(twin as Uint8Array, mirror.value as Uint8Array)) mirror.value = new Uint8Array(twin as Uint8Array)
    return true
  }

  private updateRecord(mirror: Mirror, shape: Shape, depthLeft: number): boolean {
    const { keys } = shape
    const { parts } = mirror
    const twin = mirror.twin as Fields
    if (Object.getPrototypeOf(twin) !== Object.prototype) return false
    let isChanged = false
    let at = 0
    for (const key in twin) {
      if (key !== keys[at]) return false
      const now = twin[key]
      const old = parts[at++]
      if (isUnchanged(now, old)) continue
      if (now === undefined) return false
      const before = valueOf(old)
      const part = this.settle(now, old, depthLeft)
      parts[at - 1] = part
      if (!Object.is(twinOf(part), now)) twin[key] = twinOf(part)
      isChanged ||= !Object.is(valueOf(part), before)
    }
    if (at !== keys.length) return false
    if (isChanged) mirror.value = recordOf(twin, keys, parts)
    else shape.countUse()
    return true
  }

  private updateList(mirror: Mirror, twin: Array<unknown>, depthLeft: number): boolean {
    const { parts } = mirror
    const before = mirror.value as Array<unknown>
    if (twin.length !== parts.length) return false
    let next = before
    for (let at = 0; at < twin.length; at++) {
      const now = twin[at]
      const old = parts[at]
      let value: unknown
      if (old instanceof Mirror) {
        if (old.twin !== now) return false
        // This is nearly all the work in a large state, and `update` is too large to be inlined.
        if (old.shape?.confirm?.(old.twin, old.parts) && Reflect.isExtensible(old.twin)) continue
        const oldValue = old.value
        if (this.update(old, depthLeft)) {
          if (old.value === oldValue) continue
          value = old.value
        } else {
          parts[at] = this.settle(now, old, depthLeft)
          twin[at] = twinOf(parts[at])
          value = valueOf(parts[at])
        }
      } else {
        if (isUnchanged(now, old)) continue
        if (typeof now === "object" && now !== null) return false
        value = storedScalar(now)
        twin[at] = value
        if (parts !== before) parts[at] = value
      }
      if (Object.is(value, before[at])) continue
      if (next === before) next = before.slice()
      next[at] = value
    }
    mirror.value = next
    if (parts === before) mirror.parts = next
    return true
  }

  private copyBytes(source: Uint8Array, old: unknown): Mirror {
    const before = valueOf(old)
    return ofBytes(before instanceof Uint8Array && hasSameBytes(source, before) ? before : new Uint8Array(source))
  }

  private copyList(source: ReadonlyArray<unknown>, old: unknown, depthLeft: number): Mirror {
    if (source.length > lengthMax) {
      throw new RangeError(`The state has an array of length ${source.length}. Use a record for large indexes.`)
    }
    const olds = partsByEntry(source, old, twinOf)
    const parts: Array<unknown> = []
    let hasMirrors = false
    for (let at = 0; at < source.length; at++) {
      const part = this.settle(source[at], olds[at], depthLeft)
      hasMirrors ||= part instanceof Mirror
      parts.push(part)
    }
    const next = hasMirrors ? parts.map(valueOf) : parts
    const before = valueOf(old)
    const value = Array.isArray(before) && sameItems(before, next) ? before : next
    return new Mirror(parts.map(twinOf), value, null, hasMirrors ? parts : value)
  }

  private copyRecord(source: object, old: unknown, depthLeft: number): Mirror {
    const twin: Fields = { ...source }
    for (const symbol of Object.getOwnPropertySymbols(twin)) Reflect.deleteProperty(twin, symbol)
    for (const key in twin) if (twin[key] === undefined) delete twin[key]
    const shape = shapeOf(twin)
    const { keys } = shape
    const olds = partsByKey(shape, old)
    const before = old instanceof Mirror && old.shape !== null && sameItems(old.shape.keys, keys)
      ? old.value as Fields
      : null
    let isChanged = false
    const parts = keys.map((key, at) => {
      const now = twin[key]
      const part = this.settle(now, olds[at], depthLeft)
      if (!Object.is(twinOf(part), now)) twin[key] = twinOf(part)
      isChanged ||= before !== null && !Object.is(valueOf(part), before[key])
      return part
    })
    return new Mirror(twin, before === null || isChanged ? recordOf(twin, keys, parts) : before, shape, parts)
  }
}
