/** Finds the parts of a value that are not plain data, and so do not reach another node unchanged. */
import { withinState } from "../../protocol/StateKey.ts"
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

/** MessagePack keeps half a surrogate pair in a string of up to this length. */
const shortTextMax = 50

const halfPairs = /\p{Surrogate}/gu

/** A number or string as it would be loaded again. */
export const storedScalar = (value: unknown): unknown => {
  if (value === 0) return 0
  return typeof value === "string" && value.length > shortTextMax ? value.replace(halfPairs, "\ufffd") : value
}

/** Whether `storedScalar` changes the value. It does not change `before`. */
export const isAltered = (value: unknown, before?: unknown): boolean =>
  typeof value === "string" ? value !== before && storedScalar(value) !== value : Object.is(value, -0)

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
export const statePath = (whole: ReadonlyArray<PropertyKey>): string => {
  const path = withinState(whole)
  return ["state", ...path.slice(0, stepsShownMax).map(String)].join(".") + (path.length > stepsShownMax ? "…" : "")
}
