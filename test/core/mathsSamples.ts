/** Arguments for the deterministic functions, and a digest of their results. It runs in Node and in browsers. */
import { atan2, cos, exp, pow, sin } from "../../src/core/data/Maths.ts"
import * as Random from "../../src/core/data/Random.ts"
import { chain } from "../../src/core/data/StateHash.ts"

export const functions = { sin, cos, atan2, pow, exp }
export const names = ["sin", "cos", "atan2", "pow", "exp"] as const

const edges = [0, 5e-324, 1e-310, 0.5, 1, 2, 3, Math.PI / 2, Math.PI, 709.7, 745, 1e6, 1e22, Number.MAX_VALUE, Infinity]
  .flatMap((x) => [x, -x]).concat(NaN)

/** All pairs of edge cases, then `count` random pairs at each of several scales. */
export const pairs = (count: number): ReadonlyArray<readonly [number, number]> => {
  const random = Random.source(1)
  const within = (scale: number) => (random() + random() / 0x100000000 - 0.5) * 2 * scale
  const scales = [[1e-9, 1], [1, 1], [2, 900], [10, 10], [740, 100], [1e6, 3], [1e12, 20], [1e300, 1]] as const
  return [
    ...edges.flatMap((x) => edges.map((y) => [x, y] as const)),
    ...scales.flatMap(([x, y]) => Array.from({ length: count }, () => [within(x), within(y)] as const))
  ]
}

/** A hash of every bit of each function's results. */
export const digests = (count: number): Record<string, number> => {
  const all = pairs(count)
  const add = (hash: number, result: number) => chain(hash, [result, Object.is(result, -0)])
  return {
    ...Object.fromEntries(
      names.map((name) => [name, all.reduce((hash, [x, y]) => add(hash, functions[name](x, y)), 0)])
    ),
    shuffle: chain(0, Random.shuffle(Random.make(1), Array.from({ length: count }, (_, at) => at)))
  }
}
