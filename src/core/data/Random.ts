/**
 * A small deterministic random number generator. Its state is plain JSON, so it can be part of a game's state and
 * continue the same sequence on another machine.
 *
 * It is sfc32 (Chris Doty-Humphrey, PractRand 0.94): four 32-bit words, integer arithmetic only, and a period of at
 * least 2^32 and 2^127 on average. It is not suitable for secrets.
 */

/** The generator's state: four unsigned 32-bit integers. It is immutable; each draw returns the next state. */
export type Random = readonly [a: number, b: number, c: number, counter: number]

/** As in PractRand: after this many draws, every bit of the state depends on every bit of the seed. */
const warmUpDraws = 12

/**
 * The retry limit of `nextInt`. Each draw is rejected with probability below ½, so all are with probability below
 * 2^-64.
 */
const redrawsMax = 64

/**
 * Creates a generator from the low 32 bits of a seed. Similar seeds give unrelated sequences.
 * @example
 * ```ts
 * import { Random } from "hostless/games"
 *
 * const [roll, next] = Random.nextInt(Random.make(42), 6) // 0 to 5; keep `next` in the game's state
 * ```
 */
export const make = (seed: number): Random => {
  let random: Random = [0, seed >>> 0, 0, 1]
  for (let draw = 0; draw < warmUpDraws; draw++) random = nextUint32(random)[1]
  return random
}

/** Returns a uniform integer with 0 ≤ n < 2^32, and the next state. */
export const nextUint32 = ([a, b, c, counter]: Random): readonly [value: number, next: Random] => {
  const value = (a + b + counter) >>> 0
  return [value, [
    (b ^ (b >>> 9)) >>> 0,
    (c + (c << 3)) >>> 0,
    (((c << 21) | (c >>> 11)) + value) >>> 0,
    (counter + 1) >>> 0
  ]]
}

/**
 * Returns a uniform integer with 0 ≤ n < `below`, and the next state. Rejection sampling avoids modulo bias.
 * @throws RangeError unless `below` is an integer from 1 to 2^32.
 */
export const nextInt = (random: Random, below: number): readonly [value: number, next: Random] => {
  if (!Number.isInteger(below) || below < 1 || below > 0x100000000) {
    throw new RangeError(`nextInt: below must be an integer from 1 to 2^32, got ${below}`)
  }
  const fair = 0x100000000 - (0x100000000 % below)
  let [value, next] = nextUint32(random)
  for (let redraw = 0; value >= fair && redraw < redrawsMax; redraw++) [value, next] = nextUint32(next)
  return [value % below, next]
}

/** Returns a copy of the items in a uniformly random order (Fisher–Yates), and the next state. */
export const shuffle = <A>(random: Random, items: ReadonlyArray<A>): readonly [shuffled: Array<A>, next: Random] => {
  const shuffled = [...items]
  let next = random
  for (let last = shuffled.length - 1; last > 0; last--) {
    const [other, after] = nextInt(next, last + 1)
    const item = shuffled[other]!
    shuffled[other] = shuffled[last]!
    shuffled[last] = item
    next = after
  }
  return [shuffled, next]
}

/**
 * Creates a cheaper, stateful source of numbers with 0 ≤ n < 1, for randomness that need not be stored, such as a
 * bot's. The low 32 bits of the seed determine the sequence. It is mulberry32 (Tommy Ettinger), with a period of 2^32.
 */
export const source = (seed: number): () => number => {
  let state = seed | 0
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 0x100000000
  }
}
