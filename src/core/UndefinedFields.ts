/**
 * Neither a link nor a disk keeps a field that is `undefined`. A rule could tell such a field from a missing one, with `in`
 * or a spread, and a node that has loaded a snapshot would then disagree with the others. So the field is removed as soon
 * as its rule returns.
 */
import { type Fields, isRecord, keysToCheck, narrowed, noEntries, noFields } from "./checks/Counterparts.ts"
import { kindOf, stateDepthMax } from "./Plain.ts"
import { isContainer } from "./StateHash.ts"

/** The search ends at a value that is too deep, because a cycle would make it endless. The state check refuses it. */
type Found = "none" | "some" | "too deep"

const searchList = (list: ReadonlyArray<unknown>, before: unknown, depthLeft: number): Found => {
  const { fresh, gone } = narrowed(Array.isArray(before) ? before : noEntries, list)
  let found: Found = "none"
  for (let at = 0; at < fresh.length && found === "none"; at++) {
    if (typeof fresh[at] === "object") found = search(fresh[at], gone[at], depthLeft)
  }
  return found
}

const searchRecord = (record: Fields, before: unknown, depthLeft: number): Found => {
  const known = isRecord(before) ? before : noFields
  for (const key of keysToCheck(known, record)) {
    const field = record[key]
    const found = field === undefined
      ? "some"
      : typeof field === "object"
      ? search(field, known[key], depthLeft)
      : "none"
    if (found !== "none") return found
  }
  return "none"
}

const search = (value: unknown, before: unknown, depthLeft: number): Found => {
  if (value === before || !isContainer(value)) return "none"
  if (depthLeft === 0) return "too deep"
  return Array.isArray(value)
    ? searchList(value, before, depthLeft - 1)
    : searchRecord(value as Fields, before, depthLeft - 1)
}

/** `copies` keeps an object that occurs twice from being copied twice, which also ends cycles. */
const cleaned = (value: unknown, before: unknown, depthLeft: number, copies: Map<unknown, unknown>): unknown => {
  if (copies.has(value)) return copies.get(value)
  if (kindOf(value) !== null || search(value, before, depthLeft) !== "some") return value
  const known = isContainer(before) ? before as Fields : noFields
  const part = (field: unknown, key: string | number): unknown => cleaned(field, known[key], depthLeft - 1, copies)
  copies.set(value, value)
  const copy = Array.isArray(value) ? value.map(part) : Object.fromEntries(
    Object.entries(value as Fields).flatMap(([key, field]) => field === undefined ? [] : [[key, part(field, key)]])
  )
  copies.set(value, copy)
  return copy
}

/**
 * The state without its `undefined` fields. Parts that have none keep their identity, and those that it shares with
 * `before` are skipped. An `undefined` entry of an array stays, and is not plain data.
 */
export const withoutUndefined = (state: unknown, before?: unknown): unknown =>
  search(state, before, stateDepthMax) === "some" ? cleaned(state, before, stateDepthMax, new Map()) : state
