import { isDeepStrictEqual } from "node:util"

export const check = (promise: string, actual: unknown, expected: unknown): void => {
  if (isDeepStrictEqual(actual, expected)) return
  throw new Error(`${promise}: expected ${JSON.stringify(expected)}, but got ${JSON.stringify(actual)}`)
}
