/** Rounds the quantised numbers in collections and structs, as the reader will decode them. */
import type { Part } from "./Part.ts"
import type { CodecTools } from "./Tools.ts"

type Held = NonNullable<Part["held"]>
type Entries = { [key: string]: unknown }
type List = ReadonlyArray<unknown>

const heldEntry = (held: Held, entry: unknown, before: unknown, known: unknown): unknown =>
  entry === undefined ? entry : Object.is(entry, before) ? known : held(entry, before, known)

/** Rounds the given entries of a struct, tuple or record. Returns the same object if none of them changes. */
export const heldEntries = (
  keys: ReadonlyArray<string>,
  heldAt: (at: number) => Held,
  value: Entries,
  before?: Entries,
  known?: Entries
): unknown => {
  let next: Entries | null = null
  for (let at = 0; at < keys.length; at++) {
    const key = keys[at]!
    const entry = heldEntry(heldAt(at), value[key], before?.[key], known?.[key])
    if (entry === value[key]) continue
    next ??= (Array.isArray(value) ? [...value] : { ...value }) as Entries
    next[key] = entry
  }
  return next ?? value
}

const heldList = (held: Held, list: List, before: List, known: List, { movesOf }: CodecTools): List => {
  const moves = before.length === 0 ? null : movesOf(before, list)
  let next: Array<unknown> | null = null
  for (let at = 0; at < list.length; at++) {
    const from = moves === null ? at : moves[at]!
    const isKnown = from >= 0 && from < before.length
    const entry = heldEntry(held, list[at], isKnown ? before[from] : undefined, isKnown ? known[from] : undefined)
    if (entry !== list[at]) (next ??= list.slice())[at] = entry
  }
  return next ?? list
}

/** Lifts an item's `held` to a list or record of such items. */
export const heldEach = ({ held }: Part, tools: CodecTools): Pick<Part, "held"> =>
  held === undefined ? {} : {
    held: (value, before, known) =>
      Array.isArray(value)
        ? heldList(held, value, Array.isArray(before) ? before : [], known, tools)
        : heldEntries(Object.keys(value), () => held, value, before, known)
  }
