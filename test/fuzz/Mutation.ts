/**
 * Mutates inputs, both as bytes and as data. An input is a stream of frames, so it can hold a conversation. Messages
 * are edited, dropped, duplicated, moved, or spliced in from other inputs.
 */
import { decodeBody, encodeFrame, lengthBytes } from "../../src/protocol/Frame.ts"
import { countMax } from "../../src/protocol/Ids.ts"

/** 0 ≤ n < 1 */
export type Chance = () => number

const below = (chance: Chance, n: number): number => Math.floor(chance() * n)
const oneOf = <A>(chance: Chance, all: ReadonlyArray<A>): A => all[below(chance, all.length)]!

/** The string literals in the code (`Blocks.ts`). */
const wordOf = (chance: Chance): string => {
  const words = globalThis.$words ?? []
  return words.length === 0 ? "" : oneOf(chance, words)
}

/** Values near counter limits and the limits of floating-point precision. */
const numbers = [
  0,
  1,
  -1,
  2,
  0.5,
  127,
  128,
  255,
  256,
  65_535,
  65_536,
  2 ** 20,
  2 ** 31,
  2 ** 32,
  countMax / 2,
  countMax - 1
]
  .concat([countMax, countMax + 1, 2 ** 53 - 1, 2 ** 53, 1e308, NaN, Infinity, -Infinity])
const oddities: ReadonlyArray<unknown> = [
  null,
  true,
  false,
  "",
  "main",
  "__proto__",
  "constructor",
  [],
  {},
  [[]],
  new Uint8Array(3)
]

/** The bodies of all frames. The last is cut short if the stream ends early. */
export const bodiesOf = (input: Uint8Array): ReadonlyArray<Uint8Array> => {
  const bodies: Array<Uint8Array> = []
  const view = new DataView(input.buffer, input.byteOffset, input.length)
  for (let at = 0; at + lengthBytes < input.length;) {
    const end = Math.min(input.length, at + lengthBytes + view.getUint32(at))
    bodies.push(input.subarray(at + lengthBytes, end))
    at = end
  }
  return bodies
}

export const streamOf = (bodies: ReadonlyArray<Uint8Array>): Uint8Array => {
  const stream = Buffer.alloc(bodies.reduce((sum, { length }) => sum + lengthBytes + length, 0))
  let at = 0
  for (const body of bodies) {
    stream.writeUInt32BE(body.length, at)
    stream.set(body, at + lengthBytes)
    at += lengthBytes + body.length
  }
  return stream
}

const bytesChanged = (chance: Chance, input: Uint8Array): Uint8Array => {
  const at = below(chance, input.length)
  const length = 1 + below(chance, Math.min(16, input.length - at || 1))
  switch (below(chance, 6)) {
    case 5:
      return Buffer.concat([
        input.subarray(0, at),
        Buffer.from(wordOf(chance)),
        input.subarray(at + below(chance, length))
      ])
    case 0: {
      const copy = Uint8Array.from(input)
      if (copy.length > 0) copy[at] = copy[at]! ^ (1 << below(chance, 8))
      return copy
    }
    case 1: {
      const copy = Uint8Array.from(input)
      if (copy.length > 0) copy[at] = oneOf(chance, [0, 1, 0x7f, 0x80, 0xff, below(chance, 256)])
      return copy
    }
    case 2:
      return Buffer.concat([input.subarray(0, at), input.subarray(at + length)])
    case 3:
      return Buffer.concat([input.subarray(0, at + length), input.subarray(at)])
    default:
      return input.subarray(0, at)
  }
}

/** A random value nested in another. */
const partOf = (chance: Chance, value: unknown): unknown => {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array || chance() < 0.3) return value
  const inner = Object.values(value)
  return inner.length === 0 ? value : partOf(chance, oneOf(chance, inner))
}

const valueChanged = (chance: Chance, value: unknown, other: unknown): unknown => {
  const isLeaf = typeof value !== "object" || value === null || value instanceof Uint8Array
  if (isLeaf || chance() < 0.1) {
    const kind = chance()
    if (kind < 0.3) return partOf(chance, other)
    if (kind < 0.4) return oneOf(chance, oddities)
    if (typeof value === "number") {
      return chance() < 0.5
        ? value + oneOf(chance, [-1, 1, 2 ** 20])
        : oneOf(chance, numbers)
    }
    if (typeof value === "string") {
      if (chance() < 0.5) return wordOf(chance)
      return chance() < 0.5 ? value.slice(0, below(chance, value.length)) : value + value
    }
    return oneOf(chance, numbers)
  }
  if (Array.isArray(value)) {
    const copy = [...value]
    const at = below(chance, copy.length)
    const kind = chance()
    if (copy.length === 0 || kind < 0.1) copy.push(partOf(chance, other))
    else if (kind < 0.2) copy.splice(at, 1)
    else copy[at] = valueChanged(chance, copy[at], other)
    return copy
  }
  const entries = Object.entries(value)
  if (entries.length === 0) return { more: other }
  const at = below(chance, entries.length)
  const [key, inner] = entries[at]!
  if (chance() < 0.05) entries.splice(at, 1)
  else entries[at] = [key, valueChanged(chance, inner, other)]
  return Object.fromEntries(entries)
}

const messagesMax = 64

const messagesChanged = (chance: Chance, input: Uint8Array, other: Uint8Array): Uint8Array => {
  const bodies = [...bodiesOf(input)]
  const others = bodiesOf(other)
  const at = below(chance, bodies.length)
  const kind = chance()
  if (bodies.length === 0 || others.length === 0) return other
  if (kind < 0.1) bodies.splice(at, 1)
  else if (kind < 0.3 && bodies.length < messagesMax) {
    bodies.splice(at, 0, oneOf(chance, chance() < 0.5 ? others : bodies))
  } else if (kind < 0.4) bodies.push(...bodies.splice(at, 1))
  else {
    try {
      const said = valueChanged(chance, decodeBody(bodies[at]!), decodeBody(oneOf(chance, others)))
      bodies[at] = encodeFrame(said, bodies[at]![0] === 1 ? "json" : "msgpack").subarray(lengthBytes)
    } catch {
      bodies[at] = bytesChanged(chance, bodies[at]!)
    }
  }
  return streamOf(bodies)
}

const bytesMax = 64 * 1024

/** A new input, derived from this one and `other`. */
export const mutated = (chance: Chance, input: Uint8Array, other: Uint8Array): Uint8Array => {
  let made = input
  for (let times = 1 + below(chance, 4); times > 0; times--) {
    made = chance() < 0.25 ? bytesChanged(chance, made) : messagesChanged(chance, made, other)
  }
  return made.length > bytesMax ? made.subarray(0, bytesMax) : made
}
