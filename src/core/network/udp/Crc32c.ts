/** CRC-32C (Castagnoli's polynomial; RFC 3720, appendix B.4), computed with slicing-by-8. */
import type { Types } from "effect"

const polynomial = 0x82f63b78

/** `tables[k][b]` is the contribution of byte `b` when `k` more bytes follow it in the same step. */
const tables: ReadonlyArray<Uint32Array> = (() => {
  const first = Uint32Array.from({ length: 256 }, (_, byte) => {
    let crc = byte
    for (let bit = 0; bit < 8; bit++) crc = (crc & 1) === 0 ? crc >>> 1 : (crc >>> 1) ^ polynomial
    return crc
  })
  const all = [first]
  for (let k = 1; k < 8; k++) {
    all.push(all[k - 1]!.map((crc) => (crc >>> 8) ^ first[crc & 0xff]!))
  }
  return all
})()
const [t0, t1, t2, t3, t4, t5, t6, t7] = tables as Types.TupleOf<8, Uint32Array>

/** The unsigned 32-bit checksum of the first `length` bytes. Pass `before` to continue an earlier checksum. */
export const crc32c = (bytes: Uint8Array, length: number, before = 0): number => {
  let crc = ~before
  let at = 0
  for (; at + 8 <= length; at += 8) {
    const low = crc ^ (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24))
    crc = t7[low & 0xff]! ^ t6[(low >>> 8) & 0xff]! ^ t5[(low >>> 16) & 0xff]! ^ t4[low >>> 24]! ^
      t3[bytes[at + 4]!]! ^ t2[bytes[at + 5]!]! ^ t1[bytes[at + 6]!]! ^ t0[bytes[at + 7]!]!
  }
  for (; at < length; at++) crc = (crc >>> 8) ^ t0[(crc ^ bytes[at]!) & 0xff]!
  return ~crc >>> 0
}
