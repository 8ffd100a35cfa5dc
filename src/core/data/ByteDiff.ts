/**
 * The difference between two byte strings, in linear time. It is the result's length, followed by pairs of new bytes and
 * a range to copy. All numbers are LEB128.
 */

/** A shorter match costs more than its bytes. */
const matchMin = 8
/** Most changes leave the following bytes in place. The base is indexed only once this many in a row have not matched. */
const searchAfter = 24
const stride = 16
/** Repetitive content, such as zeros, also matches at a wrong shift, but only in short runs. */
const doubtedBelow = 1024
const doubtsPerSearch = 4

const wordAt = (bytes: Uint8Array, at: number): number =>
  bytes[at]! | bytes[at + 1]! << 8 | bytes[at + 2]! << 16 | bytes[at + 3]! << 24

const hashAt = (bytes: Uint8Array, at: number): number => {
  let hash = 0
  for (let word = 0; word < stride; word += 4) {
    hash = Math.imul(hash ^ hash >>> 15 ^ wordAt(bytes, at + word), 0x9e3779b1)
  }
  return hash >>> 8
}

/** The first block of the base for each hash. */
const indexOf = (base: Uint8Array): Int32Array => {
  const index = new Int32Array(2 ** (32 - Math.clz32(base.length >> 3)))
  for (let at = base.length - stride; at >= 0; at -= stride) index[hashAt(base, at) & index.length - 1] = at
  return index
}

const matchLength = (base: Uint8Array, from: number, next: Uint8Array, at: number): number => {
  const most = Math.min(base.length - from, next.length - at)
  let length = 0
  while (length < most && base[from + length] === next[at + length]) length++
  return length
}

/** The start of the longest match: the known one, one that lines up either end, or one that a nearby block suggests. */
const bestSource = (base: Uint8Array, index: Int32Array, next: Uint8Array, at: number, known: number): number => {
  let best = known
  let longest = matchLength(base, known, next, at)
  const consider = (from: number): void => {
    if (from < 0 || base[from + longest] !== next[at + longest]) return
    const length = matchLength(base, from, next, at)
    if (length > longest) {
      best = from
      longest = length
    }
  }
  consider(at)
  consider(at + base.length - next.length)
  for (let near = Math.max(0, at - stride); near < at + stride && near + stride <= next.length; near++) {
    consider(index[hashAt(next, near) & index.length - 1]! + at - near)
  }
  return best
}

/** Null if the difference would not be smaller than `next`. */
export const diff = (base: Uint8Array, next: Uint8Array): Uint8Array | null => {
  const out = new Uint8Array(next.length)
  let size = 0
  let done = 0
  let shift = 0
  let doubts = 0
  let patience = doubtsPerSearch
  let index: Int32Array | null = null
  const count = (given: number): void => {
    let value = given
    for (; value > 127; value >>>= 7) out[size++] = value | 128
    out[size++] = value
  }
  const pair = (at: number, from: number, length: number): void => {
    count(at - done)
    while (done < at) out[size++] = next[done++]!
    count(length)
    count(from)
    done += length
  }
  count(next.length)
  for (let at = 0; at < next.length; at = Math.max(at + 1, done)) {
    let from = at + shift
    let length = matchLength(base, from, next, at)
    if (length < matchMin && at - done >= searchAfter && at + stride <= next.length) {
      index ??= indexOf(base)
      from = index[hashAt(next, at) & index.length - 1]!
      length = matchLength(base, from, next, at)
    }
    if (length < matchMin) continue
    if (length < doubtedBelow && ++doubts >= patience) {
      index ??= indexOf(base)
      from = bestSource(base, index, next, at, from)
      length = matchLength(base, from, next, at)
      // Scattered changes make short runs too, so searches that find nothing get rarer.
      patience = from === at + shift ? patience + 1 : doubtsPerSearch
      doubts = 0
    }
    for (; at > done && from > 0 && base[from - 1] === next[at - 1]; length++) {
      at--
      from--
    }
    pair(at, from, length)
    shift = from - at
  }
  if (done < next.length) pair(next.length, 0, 0)
  return size < next.length ? out.slice(0, size) : null
}

/** Null if the difference is malformed, does not fit the base, or gives more than `bytesMax` bytes. */
export const patch = (base: Uint8Array, difference: Uint8Array, bytesMax: number): Uint8Array | null => {
  let at = 0
  let size = 0
  const count = (): number => {
    for (let value = 0, bits = 0; at < difference.length && bits < 28; bits += 7) {
      const byte = difference[at++]!
      value |= (byte & 127) << bits
      if (byte < 128) return value
    }
    return Infinity
  }
  const total = count()
  if (total > bytesMax) return null
  const out = new Uint8Array(total)
  const copy = (source: Uint8Array, length: number, from: number): boolean => {
    if (from + length > source.length || size + length > total) return false
    out.set(source.subarray(from, from + length), size)
    size += length
    return true
  }
  while (at < difference.length) {
    const added = count()
    if (!copy(difference, added, at)) return null
    at += added
    if (!copy(base, count(), count())) return null
  }
  return size === total ? out : null
}
