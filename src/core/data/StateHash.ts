/**
 * Hashes of plain data, with which nodes verify that they reached the same state, and a diff for when they did not.
 *
 * A hash depends only on structure and values, not on key order. It is 32 bits of MurmurHash3 (Austin Appleby, x86_32)
 * over tagged words, and detects accidents rather than attacks. Two different states collide once in four billion
 * times, and diverged states are compared repeatedly.
 *
 * Plain data means null, booleans, numbers, strings, bytes (`Uint8Array`), arrays and plain objects, nested at most
 * `depthMax` deep. A key whose value is `undefined` counts as absent. Infinities and NaN are hashed too, so that they
 * show up as a divergence rather than a crash.
 */

/** How deep a hashed value may nest. */
export const depthMax = 64

/** Each value starts with a type tag, so different structures never produce the same words. */
const tag = {
  null: 1,
  false: 2,
  true: 3,
  int32: 4,
  float64: 5,
  string: 6,
  array: 7,
  object: 8,
  key: 9,
  end: 10,
  bytes: 11
} as const

/** A scratch buffer for a number's bits, used only within one call. */
const bits = new DataView(new ArrayBuffer(8))

/** Mixes one word into the hash (a MurmurHash3 round). */
export const mix = (hash: number, word: number): number => {
  const k = Math.imul(word, 0xcc9e2d51)
  const mixed = hash ^ Math.imul((k << 15) | (k >>> 17), 0x1b873593)
  return (Math.imul((mixed << 13) | (mixed >>> 19), 5) + 0xe6546b64) | 0
}

/** The MurmurHash3 finaliser, which makes every output bit depend on every input bit. */
export const finish = (hash: number): number => {
  let mixed = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35)
  return (mixed ^ (mixed >>> 16)) >>> 0
}

const mixNumber = (hash: number, value: number): number => {
  // The fast path for 32-bit integers. It also hashes −0 as 0.
  if ((value | 0) === value) return mix(mix(hash, tag.int32), value)
  // Normalise NaN, whose bit pattern varies between engines.
  bits.setFloat64(0, value === value ? value : Number.NaN)
  return mix(mix(mix(hash, tag.float64), bits.getInt32(0)), bits.getInt32(4))
}

/** Mixes the length, then two UTF-16 code units per word. */
const mixString = (hash: number, kind: number, value: string): number => {
  const length = value.length
  let mixed = mix(mix(hash, kind), length)
  for (let at = 0; at < length; at += 2) {
    mixed = mix(mixed, value.charCodeAt(at) | (at + 1 < length ? value.charCodeAt(at + 1) << 16 : 0))
  }
  return mixed
}

/** Mixes the length, then four bytes per word. */
const mixBytes = (hash: number, value: Uint8Array): number => {
  let mixed = mix(mix(hash, tag.bytes), value.length)
  for (let at = 0; at < value.length; at += 4) {
    mixed = mix(mixed, value[at]! | value[at + 1]! << 8 | value[at + 2]! << 16 | value[at + 3]! << 24)
  }
  return mixed
}

/** An object's keys, sorted by UTF-16 code units. */
const sortedKeys = (value: object): ReadonlyArray<string> => {
  const keys = Object.keys(value)
  // Most objects are small and nearly sorted, so insertion sort is several times faster than `sort`.
  if (keys.length > 24) return keys.sort()
  for (let at = 1; at < keys.length; at++) {
    const key = keys[at]
    let before = at - 1
    for (; before >= 0 && keys[before] > key; before--) keys[before + 1] = keys[before]
    keys[before + 1] = key
  }
  return keys
}

export const mixValue = (hash: number, value: unknown, depthLeft: number): number => {
  if (typeof value === "number") return mixNumber(hash, value)
  if (typeof value === "string") return mixString(hash, tag.string, value)
  if (value === null) return mix(hash, tag.null)
  if (typeof value === "boolean") return mix(hash, value ? tag.true : tag.false)
  if (typeof value !== "object") throw new TypeError(`hash: a value of type ${typeof value} is not plain data`)
  if (value instanceof Uint8Array) return mixBytes(hash, value)
  if (depthLeft === 0) throw new RangeError(`hash: nested deeper than ${depthMax}`)
  if (Array.isArray(value)) {
    let mixed = mix(mix(hash, tag.array), value.length)
    for (let index = 0; index < value.length; index++) mixed = mixValue(mixed, value[index], depthLeft - 1)
    return mixed
  }
  let mixed = mix(hash, tag.object)
  for (const key of sortedKeys(value)) {
    const member = (value as { readonly [key: string]: unknown })[key]
    if (member !== undefined) mixed = mixValue(mixString(mixed, tag.key, key), member, depthLeft - 1)
  }
  return mix(mixed, tag.end)
}

/**
 * Hashes a value to an unsigned 32-bit integer. Journals store it, so it must be the same on every machine and in every
 * release.
 * @throws TypeError for functions, symbols, bigints, and `undefined` anywhere but as an object's value.
 * @throws RangeError if the value is nested deeper than `depthMax`.
 */
export const hash = (value: unknown): number => chain(0, value)

/**
 * Extends a running hash, which starts at 0: `chain(chain(0, a), b)` hashes the sequence `a`, `b`. Takes and returns
 * unsigned 32-bit integers, and throws like `hash`.
 */
export const chain = (previous: number, value: unknown): number => finish(mixValue(previous | 0, value, depthMax))

/** A difference between two values. `a` or `b` is omitted if that side has no value at the path. */
export interface Difference {
  /** A JSON Pointer (RFC 6901) such as `/players/3/x`, or `""` for the root. */
  readonly path: string
  readonly a?: unknown
  readonly b?: unknown
}

/** Whether both values are byte arrays with equal contents. */
export const sameBytes = (a: unknown, b: unknown): boolean => {
  if (!(a instanceof Uint8Array && b instanceof Uint8Array) || a.length !== b.length) return false
  for (let at = 0; at < a.length; at++) if (a[at] !== b[at]) return false
  return true
}

type Fields = { readonly [key: string]: unknown }

/** Whether `firstDifferences` would find none. It builds no paths, and is false for values that are nested too deeply. */
export const isEqual = (a: unknown, b: unknown, depthLeft: number = depthMax): boolean => {
  if (a === b) return true
  if (!isContainer(a) || !isContainer(b)) return (a !== a && b !== b) || sameBytes(a, b)
  if (depthLeft === 0) return false
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false
    for (let at = 0; at < a.length; at++) {
      if (!Object.is(a[at], b[at]) && !isEqual(a[at], b[at], depthLeft - 1)) return false
    }
    return true
  }
  let count = 0
  for (const key in a) {
    const field = (a as Fields)[key]
    const other = key === "__proto__" ? own(b, key) : (b as Fields)[key]
    if (field !== other && !isEqual(field, other, depthLeft - 1)) return false
    if (field !== undefined) count++
  }
  for (const key in b) if ((b as Fields)[key] !== undefined) count--
  return count === 0
}

/** Whether a value is an array or object, other than a byte array. */
export const isContainer = <A>(value: A): value is Exclude<A, Uint8Array> & object =>
  typeof value === "object" && value !== null && !(value instanceof Uint8Array)

/**
 * Lists up to `max` differences between `a` and `b`, depth first with sorted keys, for logging when two hashes differ.
 * Barring collisions, the list is empty exactly when the hashes are equal. A part that is missing or of another type on
 * one side is reported whole.
 * @throws RangeError if a value is nested deeper than `depthMax`.
 */
export const firstDifferences = (a: unknown, b: unknown, max: number): ReadonlyArray<Difference> => {
  const found: Array<Difference> = []
  compare(a, b, "", max, found, depthMax)
  return found
}

const compare = (
  a: unknown,
  b: unknown,
  path: string,
  max: number,
  found: Array<Difference>,
  depthLeft: number
): void => {
  if (found.length >= max || isEqual(a, b, depthLeft)) return
  if (!isContainer(a) || !isContainer(b) || Array.isArray(a) !== Array.isArray(b)) {
    found.push({ path, ...(a !== undefined && { a }), ...(b !== undefined && { b }) })
    return
  }
  if (depthLeft === 0) throw new RangeError(`firstDifferences: nested deeper than ${depthMax}`)
  for (const key of keysOfEither(a, b)) {
    if (found.length >= max) return
    const ofA = own(a, key)
    const ofB = own(b, key)
    if (ofA !== ofB) compare(ofA, ofB, `${path}/${escape(key)}`, max, found, depthLeft - 1)
  }
}

/** The indices of the longer array, or the sorted union of both objects' keys. */
const keysOfEither = (a: object, b: object): ReadonlyArray<string> => {
  if (Array.isArray(a)) return Object.keys(a.length >= (b as ReadonlyArray<unknown>).length ? a : b)
  const keys = new Set(Object.keys(a))
  for (const key of Object.keys(b)) keys.add(key)
  return [...keys].sort()
}

/** Reads an own property, ignoring inherited members such as `toString`. */
export const own = (value: object, key: string): unknown =>
  Object.hasOwn(value, key) ? (value as { readonly [key: string]: unknown })[key] : undefined

const escape = (key: string): string => key.replaceAll("~", "~0").replaceAll("/", "~1")
