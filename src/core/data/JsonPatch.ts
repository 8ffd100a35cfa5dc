/** The difference between two plain values as a JSON Patch (RFC 6902) to what `toJson` makes of them. */
import type { Operation } from "../../protocol/JsonSession.ts"
import { isRecord } from "../../protocol/Records.ts"
import { isSame } from "./Same.ts"

type Fields = { readonly [key: string]: unknown }

/** `toJson` wraps bytes, and renames a key that could be mistaken for that wrapper. No path leads into either. */
const isPatchable = (value: unknown): value is Fields =>
  isRecord(value) && !Object.keys(value).some((key) => key.endsWith("$bytes"))

const fieldOf = (record: Fields, key: string): unknown => Object.hasOwn(record, key) ? record[key] : undefined

const ofRecords = (before: Fields, after: Fields, path: string, out: Array<Operation>): void => {
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const old = fieldOf(before, key)
    const value = fieldOf(after, key)
    if (old === value) continue
    const inner = `${path}/${key.replaceAll("~", "~0").replaceAll("/", "~1")}`
    if (old === undefined) out.push({ op: "add", path: inner, value })
    else if (value === undefined) out.push({ op: "remove", path: inner })
    else collect(old, value, inner, out)
  }
}

/** Entries are compared by index, after those at the end that an insertion or a removal has only shifted. */
const ofLists = (
  before: ReadonlyArray<unknown>,
  after: ReadonlyArray<unknown>,
  path: string,
  out: Array<Operation>
): void => {
  let common = Math.min(before.length, after.length)
  let shifted = 0
  while (before.length !== after.length && common > 0 && isSame(before.at(-1 - shifted), after.at(-1 - shifted))) {
    common--
    shifted++
  }
  for (let at = 0; at < common; at++) if (before[at] !== after[at]) collect(before[at], after[at], `${path}/${at}`, out)
  for (let at = before.length - shifted - 1; at >= common; at--) out.push({ op: "remove", path: `${path}/${at}` })
  for (let at = common; at < after.length - shifted; at++) {
    out.push({ op: "add", path: `${path}/${at}`, value: after[at] ?? null })
  }
}

const collect = (before: unknown, after: unknown, path: string, out: Array<Operation>): void => {
  if (Array.isArray(before) && Array.isArray(after)) ofLists(before, after, path, out)
  else if (isPatchable(before) && isPatchable(after)) ofRecords(before, after, path, out)
  else if (!isSame(before, after)) out.push({ op: "replace", path, value: after ?? null })
}

export const jsonPatch = (before: unknown, after: unknown): ReadonlyArray<Operation> => {
  const out: Array<Operation> = []
  collect(before, after, "", out)
  return out
}
