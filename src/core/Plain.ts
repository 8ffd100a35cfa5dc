/** Finds the parts of a value that are not plain data, and so do not reach another node unchanged. */
import { depthMax, isContainer } from "./StateHash.ts"

/** Leaves room for the message and the room's record, which enclose the game's state. */
export const stateDepthMax = depthMax - 2

export interface NotPlain {
  readonly path: ReadonlyArray<string | number>
  /** Such as `undefined` or `an instance of Map`. */
  readonly what: string
}

/** Describes a value that is not plain data itself, whatever it contains. Returns null for plain data. */
export const kindOf = (value: unknown): string | null => {
  if (value === undefined) return "undefined"
  if (typeof value === "bigint") return `a bigint (${value}n)`
  if (typeof value === "function" || typeof value === "symbol") return `a ${typeof value}`
  if (!isContainer(value) || Array.isArray(value)) return null
  const prototype: object | null = Object.getPrototypeOf(value)
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return null
  const name = prototype.constructor?.name
  return `an instance of ${name && name !== "Object" ? name : "a class"}`
}

/** Returns the first part of the value that is not plain data, or null. */
export const findNotPlain = (value: unknown, depthLeft: number = stateDepthMax): NotPlain | null => {
  const what = kindOf(value)
  if (what !== null) return { path: [], what }
  if (!isContainer(value)) return null
  if (depthLeft === 0) return { path: [], what: `circular, or nested more than ${stateDepthMax} deep` }
  for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
    if (key === "__proto__") return { path: [key], what: "a reserved key" }
    const found = findNotPlain((value as Record<string | number, unknown>)[key], depthLeft - 1)
    if (found !== null) return { path: [key, ...found.path], what: found.what }
  }
  return null
}

const stepsShownMax = 8

/** Formats a path within the state, such as `state.players.3.x`. */
export const statePath = (path: ReadonlyArray<PropertyKey>): string =>
  ["state", ...path.slice(0, stepsShownMax).map(String)].join(".") + (path.length > stepsShownMax ? "…" : "")
