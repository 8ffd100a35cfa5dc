/** Decodes MessagePack's strings: strict UTF-8, in which a leading byte order mark is a character like any other. */
import { FrameError } from "./PlainData.ts"

/**
 * Writers encode a lone surrogate in a short string as three bytes, which `TextDecoder` refuses. In a longer string they
 * replace it. Short means up to 50 UTF-16 units, or 63 in the earliest releases.
 */
const shortBytesMax = 3 * 63

/** The lowest code point for each number of continuation bytes. A lower one is an overlong form. */
const pointsMin: ReadonlyArray<number> = [0, 0x80, 0x800, 0x10000]

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true })

const refuse = (): never => {
  throw new FrameError("string is not valid UTF-8")
}

const isSurrogatePair = (first: number, second: number): boolean =>
  first >= 0xd800 && first <= 0xdbff && second >= 0xdc00 && second <= 0xdfff

const decodeShort = (bytes: Uint8Array, from: number, end: number): string => {
  const units: Array<number> = []
  for (let at = from; at < end;) {
    let point = bytes[at++]!
    if (point >= 0x80) {
      const following = point < 0xe0 ? 1 : point < 0xf0 ? 2 : 3
      if (point < 0xc0 || point >= 0xf8 || at + following > end) refuse()
      point &= 0x3f >> following
      for (const last = at + following; at < last; at++) {
        if ((bytes[at]! & 0xc0) !== 0x80) refuse()
        point = point << 6 | bytes[at]! & 0x3f
      }
      // Writers encode a pair as one code point, never as two surrogates.
      if (point < pointsMin[following]! || point > 0x10ffff || isSurrogatePair(units.at(-1) ?? 0, point)) refuse()
    }
    if (point > 0xffff) units.push(0xd800 | (point - 0x10000) >> 10, 0xdc00 | point & 0x3ff)
    else units.push(point)
  }
  return String.fromCharCode(...units)
}

/** Throws `FrameError` for invalid UTF-8, except for lone surrogates in a short string. */
export const decodeText = (bytes: Uint8Array, from: number, end: number): string => {
  if (end - from <= shortBytesMax) return decodeShort(bytes, from, end)
  try {
    return utf8.decode(bytes.subarray(from, end))
  } catch {
    return refuse()
  }
}
