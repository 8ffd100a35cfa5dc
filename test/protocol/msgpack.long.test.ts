/** Our MessagePack decoder against the library's: the same values for the same bytes, and refusals only where intended. */
import { isUtf8 } from "node:buffer"
import { isDeepStrictEqual } from "node:util"
import { Decoder, encode } from "released-msgpack"
import { assert, it } from "vitest"
import { unpack } from "../../src/protocol/Msgpack.ts"
import { depthMax, FrameError } from "../../src/protocol/PlainData.ts"
import { chanceOf } from "../setup/chance.ts"
import { soaked } from "../setup/soak.ts"

const rounds = soaked(2, 25)
const casesPerRound = 20_000

const chance = chanceOf("msgpack")
const below = (limit: number): number => Math.floor(chance() * limit)
const pick = <A>(items: ReadonlyArray<A>): A => items[below(items.length)]!
const times = <A>(length: number, make: () => A): Array<A> => Array.from({ length }, make)

type Bytes = ReadonlyArray<number>

const anyByte = (): number => chance() < 0.5 ? pick([0, 0x7f, 0x80, 0xff]) : below(256)
const bigEndian = (value: number, width: number): Bytes =>
  Array.from({ length: width }, (_, at) => value >>> 8 * (width - 1 - at) & 0xff)

/** Any header that can hold the count, not only the shortest, which is all that an encoder would write. */
const header = (count: number, [fixed, fixedMax]: Bytes, sized: ReadonlyArray<Bytes>): Bytes => {
  const fitting = sized.filter(([, width]) => count < 256 ** width!)
  const [type, width] = pick(fitting)
  return count <= fixedMax! && chance() < 0.7 ? [fixed! + count] : [type!, ...bigEndian(count, width!)]
}

/** One to four bytes of UTF-8, and a byte order mark. */
const valid = [..."ab_é€😀\ufeff"].map((one) => [...Buffer.from(one)])
/** Both halves of a surrogate pair, an overlong form and a cut sequence. */
const invalid = [[0xed, 0xa0, 0x80], [0xed, 0xb0, 0x80], [0xc0, 0x80], [0xf0, 0x9f]]

const text = (): Bytes => {
  const length = pick([below(4), below(4), below(20), 70 + below(40)])
  const pieces = chance() < 0.9 ? valid : [...valid, pick(invalid), pick([...invalid, times(1 + below(4), anyByte)])]
  const content = chance() < 0.01
    ? [...Buffer.from(pick(["__proto__", "constructor", "toString"]))]
    : times(length, () => chance() < 0.5 ? [0x61 + below(26)] : pick(pieces)).flat()
  return [...header(content.length, [0xa0, 31], [[0xd9, 1], [0xda, 2], [0xdb, 4]]), ...content]
}

const scalars: ReadonlyArray<() => Bytes> = [
  text,
  () => [pick([0xc0, 0xc2, 0xc3, below(0x80), 0xe0 + below(0x20)])],
  () => {
    const type = 0xca + below(10)
    return [type, ...times(type < 0xcc ? 4 << (type & 1) : 1 << (type & 3), anyByte)]
  },
  () => {
    const content = times(below(12), anyByte)
    return [...header(content.length, [0, -1], [[0xc4, 1], [0xc5, 2], [0xc6, 4]]), ...content]
  }
]

const value = (depthLeft: number): Bytes => {
  if (depthLeft === 0 || chance() < 0.4) return pick(scalars)()
  const count = chance() < 0.03 ? 14 + below(4) : below(4)
  return chance() < 0.5
    ? [...header(count, [0x90, 15], [[0xdc, 2], [0xdd, 4]]), ...times(count, () => value(depthLeft - 1)).flat()]
    : [
      ...header(count, [0x80, 15], [[0xde, 2], [0xdf, 4]]),
      ...times(count, () => [...text(), ...value(depthLeft - 1)]).flat()
    ]
}

const nested = (): Bytes => [
  ...times(depthMax - 3 + below(5), () => pick([[0x91], [0x81, 0xa1, 0x61]])).flat(),
  ...value(2)
]

const altered = (bytes: Bytes): Bytes => {
  const at = below(bytes.length)
  return pick([
    () => bytes.toSpliced(at, 1, below(256)),
    () => bytes.toSpliced(at, 0, below(256)),
    () => bytes.toSpliced(at, 1),
    () => bytes.slice(0, at)
  ])()
}

/** What the library accepts and we do not. */
class Intended extends Error {}
const intended = (): never => {
  throw new Intended()
}
const depthOf = (item: unknown): number =>
  typeof item !== "object" || item === null || item instanceof Uint8Array
    ? 0
    : 1 + Math.max(0, ...Object.values(item).map(depthOf))

/** The library decodes any bytes as text. We require UTF-8, or a short string that its encoder would write that way. */
const withStrictText = (decoder: Decoder, bytes: Uint8Array): Decoder => {
  const inner = decoder as unknown as { pos: number; decodeUtf8String: (length: number, offset: number) => string }
  const lenient = inner.decodeUtf8String.bind(inner)
  inner.decodeUtf8String = (length, offset) => {
    const text = lenient(length, offset)
    const content = Buffer.from(bytes.subarray(inner.pos - length, inner.pos))
    if (isUtf8(content)) return content.toString()
    const written = Buffer.concat([...text].map((one) => encode(one, { initialBufferSize: 16 }).subarray(1)))
    return length <= 189 && written.equals(content) ? text : intended()
  }
  return decoder
}

const theirs = (bytes: Uint8Array): unknown => {
  const decoder = new Decoder({
    // Its cache of keys would make the result for broken UTF-8 depend on earlier messages.
    keyDecoder: null,
    maxArrayLength: bytes.length,
    mapKeyConverter: (key) => typeof key === "string" ? key : intended(),
    extensionCodec: { tryToEncode: () => null, decode: intended }
  })
  const decoded = withStrictText(decoder, bytes).decode(bytes)
  // A repeated key replaces the earlier value, but that value's depth counts too.
  let keys = 0
  const whole = bytes.length < depthMax ? decoded : new Decoder({ mapKeyConverter: () => keys++ }).decode(bytes)
  return depthOf(whole) > depthMax ? intended() : decoded
}

const refused = Symbol("refused")
const attempt = (decode: () => unknown, isRefusal: (thrown: unknown) => boolean): unknown => {
  try {
    return decode()
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown
    return refused
  }
}

it.each(Array.from({ length: rounds }, (_, round) => round))("agrees with the library on random bytes: %i", () => {
  let accepted = 0
  for (let left = casesPerRound; left > 0; left--) {
    const whole = chance() < 0.02 ? nested() : value(3)
    // A body is usually a part of a larger buffer.
    const bytes = Uint8Array.from([0xff, ...pick([whole, altered(whole), altered(altered(whole))]), 0xbf]).subarray(
      1,
      -1
    )
    const ours = attempt(() => unpack(bytes), (thrown) => thrown instanceof FrameError)
    const expected = attempt(() => theirs(bytes), () => true)
    if (!isDeepStrictEqual(ours, expected)) assert.fail(`They differ on ${Buffer.from(bytes).toString("hex")}`)
    if (ours !== refused) accepted++
  }
  assert.closeTo(accepted / casesPerRound, 0.5, 0.25)
})
