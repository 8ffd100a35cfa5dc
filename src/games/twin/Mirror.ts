/** Pairs each object of an immutable state with the mutable object that stands for it in a twin. */
import { kindOf, stateDepthMax } from "../../core/data/Plain.ts"
import { type Shape, shapeOf } from "./Shape.ts"

export type Fields = Record<string, unknown>

/**
 * One record, list or byte array. Between rules, `twin` and `value` are equal, and `parts` describes both. A mirror has one
 * parent, so a twin is a tree.
 */
export class Mirror {
  constructor(
    /** Rules change it. It is never part of a state. */
    readonly twin: object,
    /** Part of a state. It is replaced, and never changed. */
    public value: object,
    /** Null unless it is a record. */
    readonly shape: Shape | null,
    /** For each key or index, a mirror or the scalar itself. A list of scalars uses `value` for this. */
    public parts: Array<unknown>
  ) {}
}

export const noParts: Array<unknown> = []

export const twinOf = (part: unknown): unknown => part instanceof Mirror ? part.twin : part

export const valueOf = (part: unknown): unknown => part instanceof Mirror ? part.value : part

/** Anything else passes through like a scalar. If it is not plain data, the check of the state names it. */
export const isMirrored = (value: unknown): value is object =>
  typeof value === "object" && value !== null && kindOf(value) === null

export const ofBytes = (value: Uint8Array): Mirror => new Mirror(new Uint8Array(value), value, null, noParts)

/** For each key, the part that `old` has under it. */
export const partsByKey = ({ keys }: Shape, old: unknown): ReadonlyArray<unknown> => {
  if (!(old instanceof Mirror) || old.shape === null) return noParts
  const { parts, shape: { keys: oldKeys } } = old
  if (oldKeys === keys) return parts
  let places: Map<string, number> | undefined
  let next = 0
  return keys.map((key) => {
    let at = oldKeys[next] === key ? next : oldKeys[next + 1] === key ? next + 1 : undefined
    if (at === undefined) {
      places ??= new Map(oldKeys.map((one, place) => [one, place]))
      at = places.get(key)
    }
    if (at === undefined) return undefined
    next = at + 1
    return parts[at]
  })
}

/** Indexing a list takes about as long as searching it this often. */
const searchesMax = 8

/**
 * For each entry, the mirror in `old` whose `side` it is, or else an unused one with the same index. No mirror is given out
 * twice, which separates an object that is in two places.
 */
export const partsByEntry = (
  list: ReadonlyArray<unknown>,
  old: unknown,
  side: (part: unknown) => unknown
): ReadonlyArray<unknown> => {
  if (!(old instanceof Mirror) || old.shape !== null || old.parts === old.value || old.parts.length === 0) {
    return noParts
  }
  const unused = old.parts.slice()
  const entries = old.parts.map(side)
  const found: Array<unknown> = []
  const unpaired: Array<number> = []
  let places: Map<unknown, number> | undefined
  let searches = 0
  const placeOf = (entry: unknown): number => {
    if (++searches <= searchesMax) return entries.indexOf(entry)
    places ??= new Map(entries.map((one, place) => [one, place]))
    return places.get(entry) ?? -1
  }
  for (let at = 0, next = 0; at < list.length; at++) {
    const entry = list[at]
    found.push(undefined)
    if (typeof entry !== "object" || entry === null) continue
    const from = entries[next] === entry ? next : entries[next + 1] === entry ? next + 1 : placeOf(entry)
    if (from < 0 || unused[from] === undefined) {
      unpaired.push(at)
      continue
    }
    found[at] = unused[from]
    unused[from] = undefined
    next = from + 1
  }
  for (const at of unpaired) found[at] = unused[at]
  return found
}

/** The mirror of a part of a state. It takes over what it can from `old`, whose twin must be unchanged. */
export const mirrored = (value: unknown, old: unknown, depthLeft: number = stateDepthMax): unknown => {
  if (old instanceof Mirror && old.value === value) return old
  if (!isMirrored(value)) return value
  if (value instanceof Uint8Array) return ofBytes(value)
  if (depthLeft === 0) throw new TypeError(`The state is circular, or nested more than ${stateDepthMax} deep.`)
  if (Array.isArray(value)) {
    if (!value.some(isMirrored)) return new Mirror([...value], value, null, value)
    const olds = partsByEntry(value, old, valueOf)
    const parts = [...value].map((entry, at) => mirrored(entry, olds[at], depthLeft - 1))
    return new Mirror(parts.map(twinOf), value, null, parts)
  }
  const twin: Fields = { ...value }
  const shape = shapeOf(twin)
  const olds = partsByKey(shape, old)
  const parts = shape.keys.map((key, at) => {
    const field = twin[key]
    if (typeof field !== "object") return field
    const part = mirrored(field, olds[at], depthLeft - 1)
    twin[key] = twinOf(part)
    return part
  })
  return new Mirror(twin, value, shape, parts)
}

/** Whether an object was part of this twin when the running rule began. */
export const holds = (part: unknown, object: object): boolean =>
  part instanceof Mirror &&
  (part.twin === object || (part.parts !== part.value && part.parts.some((inner) => holds(inner, object))))
