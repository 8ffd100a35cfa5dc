import { isContainer, sameBytes } from "./StateHash.ts"

type Values = { readonly [key: string]: unknown }

/** Whether two plain values are equal. It runs for every view, so unlike `firstDifferences` it builds no paths. */
export const isSame = (a: unknown, b: unknown): boolean => {
  if (a === b) return true
  if (!isContainer(a) || !isContainer(b)) return sameBytes(a, b)
  if (Array.isArray(a) || Array.isArray(b)) {
    return Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((item, at) => isSame(item, b[at]))
  }
  for (const key in a) if (!isSame((a as Values)[key], (b as Values)[key])) return false
  for (const key in b) if (!(key in a) && (b as Values)[key] !== undefined) return false
  return true
}

const definedKeys = (value: Values): ReadonlyArray<string> =>
  Object.keys(value).filter((key) => value[key] !== undefined)

/** Like `isSame`, for what rules have made and clients see: the order of a record's keys counts too. */
export const isSameInOrder = (a: unknown, b: unknown): boolean => {
  if (a === b) return true
  if (!isContainer(a) || !isContainer(b)) return sameBytes(a, b)
  if (Array.isArray(a) || Array.isArray(b)) {
    return Array.isArray(a) && Array.isArray(b) && a.length === b.length &&
      a.every((item, at) => isSameInOrder(item, b[at]))
  }
  const keys = definedKeys(a as Values)
  const others = definedKeys(b as Values)
  return keys.length === others.length &&
    keys.every((key, at) => key === others[at] && isSameInOrder((a as Values)[key], (b as Values)[key]))
}
