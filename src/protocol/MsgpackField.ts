/**
 * Reads one field of MessagePack that `unpack` refuses as a whole, for example because it is nested too deeply. Unlike a
 * library's decoder, it allocates nothing for the values that it skips, whatever lengths they claim.
 */
import { unpack } from "./Msgpack.ts"

/** Where the next value begins, and how many values the one at `at` contains. A record's keys count as values. */
const headOf = (view: DataView, at: number): readonly [next: number, children: number] => {
  const type = view.getUint8(at++)
  const count = (width: number): number =>
    width === 1 ? view.getUint8(at) : width === 2 ? view.getUint16(at) : view.getUint32(at)
  const container = (width: number, each: number) => [at + width, each * count(width)] as const
  const sized = (width: number, extra = 0) => [at + width + extra + count(width), 0] as const
  if (type < 0x80 || type >= 0xe0) return [at, 0]
  if (type < 0x90) return [at, 2 * (type - 0x80)]
  if (type < 0xa0) return [at, type - 0x90]
  if (type < 0xc0) return [at + type - 0xa0, 0]
  if (type >= 0xde) return container(2 << type - 0xde, 2)
  if (type >= 0xdc) return container(2 << type - 0xdc, 1)
  if (type >= 0xd9) return sized(1 << type - 0xd9)
  // An extension has a byte for its own type.
  if (type >= 0xd4) return [at + 1 + (1 << type - 0xd4), 0]
  if (type >= 0xca) return [at + (1 << (type & 3)), 0]
  if (type >= 0xc7) return sized(1 << type - 0xc7, 1)
  return type >= 0xc4 ? sized(1 << type - 0xc4) : [at, 0]
}

const endOf = (view: DataView, from: number): number => {
  let at = from
  for (let left = 1; left > 0; left--) {
    const [next, children] = headOf(view, at)
    at = next
    left += children
  }
  return at
}

const pair = 0x92

/**
 * The value that these keys lead to, or undefined. "1" leads to the second item of a pair. Throws if that value, or what
 * precedes it, is malformed.
 */
export const fieldOf = (bytes: Uint8Array, [key, ...rest]: ReadonlyArray<string>): unknown => {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  if (key === undefined) return unpack(bytes.subarray(0, endOf(view, 0)))
  if (view.getUint8(0) === pair && key === "1") return fieldOf(bytes.subarray(endOf(view, 1)), rest)
  const isRecord = view.getUint8(0) >> 4 === 8 || view.getUint8(0) >> 1 === 0xde >> 1
  if (!isRecord) return undefined
  let [at, left] = headOf(view, 0)
  for (; left > 0; left -= 2) {
    const valueAt = endOf(view, at)
    if (unpack(bytes.subarray(at, valueAt)) === key) return fieldOf(bytes.subarray(valueAt), rest)
    at = endOf(view, valueAt)
  }
  return undefined
}

/** These fields of the record at `path`. Null if one of them is unreadable, or the bytes are not exactly one value. */
export const fieldsOf = (
  bytes: Uint8Array,
  path: ReadonlyArray<string>,
  keys: ReadonlyArray<string>
): { readonly [key: string]: unknown } | null => {
  try {
    if (endOf(new DataView(bytes.buffer, bytes.byteOffset, bytes.length), 0) !== bytes.length) return null
    return Object.fromEntries(keys.map((key) => [key, fieldOf(bytes, [...path, key])]))
  } catch {
    return null
  }
}
