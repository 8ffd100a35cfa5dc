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
