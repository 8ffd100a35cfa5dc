/** The rows of a value's tree. They are made on demand, and a long collection is split into ranges. */
import { isObject } from "../../../protocol/Records.ts"

export interface Branch {
  readonly path: ReadonlyArray<string>
  readonly label: string
  readonly value: unknown
  /** For a range: its share of the collection's keys, and the index of the first. */
  readonly range?: { readonly keys: ReadonlyArray<string>; readonly from: number }
}

const childrenMax = 100

export const idOf = ({ path, range }: Pick<Branch, "path" | "range">): string =>
  JSON.stringify(path) + (range === undefined ? "" : `${range.from}/${strideOf(range.keys.length)}`)

export const keysOf = ({ range, value }: Branch): ReadonlyArray<string> =>
  range?.keys ?? (isObject(value) ? Object.keys(value) : [])

/** The number of keys in each child of a branch with `length` keys. */
const strideOf = (length: number): number => length <= childrenMax ? 1 : childrenMax * strideOf(length / childrenMax)

export const childrenOf = (branch: Branch): ReadonlyArray<Branch> => {
  const { path, range, value } = branch
  if (!isObject(value)) return []
  const all = keysOf(branch)
  const stride = strideOf(all.length)
  if (stride === 1) return all.map((key) => ({ path: [...path, key], label: key, value: value[key] }))
  return Array.from({ length: Math.ceil(all.length / stride) }, (_, at) => {
    const keys = all.slice(at * stride, (at + 1) * stride)
    return {
      path,
      label: `${keys[0]} … ${keys.at(-1)}`,
      value,
      range: { keys, from: (range?.from ?? 0) + at * stride }
    }
  })
}

/** Whether the value at `changed` is this branch, is inside it, or contains it. */
export const isAffected = ({ path, range }: Branch, changed: ReadonlyArray<string>): boolean =>
  path.every((key, at) => at >= changed.length || key === changed[at])
  && (range === undefined || changed.length <= path.length || range.keys.includes(changed[path.length]))
