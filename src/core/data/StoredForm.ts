/**
 * A link or a disk drops a field that is `undefined`, turns −0 into 0, and replaces half a surrogate pair in a long string. A
 * rule could tell the difference, and a node that has loaded a snapshot would then disagree with the others. So a state takes
 * its stored form as soon as its rule returns.
 */
import { isRecord } from "../../protocol/Records.ts"
import { type Fields, keysToCheck, narrowed, noEntries, noFields } from "./checks/Counterparts.ts"
import { isAltered, kindOf, stateDepthMax, storedScalar } from "./Plain.ts"
import { isContainer } from "./StateHash.ts"

/** The search ends at a value that is too deep, because a cycle would make it endless. The state check refuses it. */
type Found = "none" | "some" | "too deep"

const searchPart = (part: unknown, before: unknown, depthLeft: number): Found =>
  typeof part === "object"
    ? search(part, before, depthLeft)
    : isAltered(part, before)
    ? "some"
    : "none"

const searchList = (list: ReadonlyArray<unknown>, before: unknown, depthLeft: number): Found => {
  const { fresh, gone } = narrowed(Array.isArray(before) ? before : noEntries, list)
  let found: Found = "none"
  for (let at = 0; at < fresh.length && found === "none"; at++) {
    found = searchPart(fresh[at], at < gone.length ? gone[at] : undefined, depthLeft)
  }
  return found
}

const searchRecord = (record: Fields, before: unknown, depthLeft: number): Found => {
  const known = isRecord(before) ? before : noFields
  for (const key of keysToCheck(known, record)) {
    const field = record[key]
    if (field === undefined) return "some"
    // Most fields are numbers, which need no lookup of their earlier value.
    const found = searchPart(field, typeof field === "number" ? undefined : known[key], depthLeft)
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
  if (!isContainer(value)) return storedScalar(value)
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
 * The state as it would be loaded again. Parts that need no change keep their identity, and those that it shares with
 * `before` are skipped. An `undefined` entry of an array stays, and is not plain data.
 */
export const asStored = (state: unknown, before?: unknown): unknown =>
  searchPart(state, before, stateDepthMax) === "some" ? cleaned(state, before, stateDepthMax, new Map()) : state
