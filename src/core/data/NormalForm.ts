/**
 * The normal form of a value that a client chooses. MessagePack, JSON and the bit codecs all carry such a value
 * unchanged, so every node applies the same one and every journal reads it back.
 */
import { actionBytesMax } from "../../protocol/ForClients.inlined.ts"
import { encodeBody, strangerBodyBytesMax } from "../../protocol/Frame.ts"
import { accountBytesMax, effectBytesMax, eventBytesMax } from "../../protocol/Limits.ts"
import { weightOf } from "./codec/Weight.ts"
import { kindOf } from "./Plain.ts"

/** Half of a message's depth. The other half is left for the state that the rules may copy the value into. */
export const valueDepthMax = 32
/** The maximum size of one input as MessagePack: whatever fits into a client's message. */
export const inputBytesMax = strangerBodyBytesMax

/** The highest limit that a game can set for its actions. The rest of a client's message is left for the batch. */
export const actionBytesCeiling = strangerBodyBytesMax - 1_024

/** A copy of the value in normal form, or a sentence that says what is wrong with it. */
export type Checked<A = unknown> = { readonly value: A } | string

const kinds = {
  input: { schema: "Input", bytesMax: inputBytesMax },
  action: { schema: "Action", bytesMax: actionBytesMax },
  "parsed move": { schema: "Action", bytesMax: actionBytesMax },
  effect: { schema: "Effect", bytesMax: effectBytesMax },
  command: { schema: "Command", bytesMax: effectBytesMax },
  summary: { schema: "Summary", bytesMax: 256 },
  event: { schema: "Event", bytesMax: eventBytesMax },
  answer: { schema: "Answer", bytesMax: effectBytesMax },
  "account's data": { schema: "AccountData", bytesMax: accountBytesMax },
  "saved data": { schema: "Saved", bytesMax: 4_096 },
  "player's choice": { schema: "PlayerOptions", bytesMax: Infinity },
  "timer's argument": { schema: "timer", bytesMax: effectBytesMax },
  "result's data": { schema: "Result", bytesMax: eventBytesMax },
  "set of options": { schema: "Options", bytesMax: Infinity }
}

export type Kind = keyof typeof kinds

/** Why a value in normal form does not match a schema exactly, or null. */
export type ProblemOf = (value: unknown) => string | null

class Unsendable {
  readonly path: Array<string | number> = []
  constructor(readonly problem: string) {}
}

/** UTF-8 cannot hold half a surrogate pair, and its decoders drop a leading byte order mark. */
const unstable = /^\ufeff+|\p{Surrogate}/gu

const firstSurrogate = 0xd800

const normalText = (text: string): string => {
  // A replacement with a callback is slow even if nothing matches.
  let at = 0
  while (at < text.length && text.charCodeAt(at) < firstSurrogate) at++
  return at === text.length ? text : text.replace(unstable, (found) => found[0] === "\ufeff" ? "" : "\ufffd")
}

/** `__proto__` sets an object's prototype, and encoders call `toJSON`. */
const isReserved = (key: string): boolean => key === "__proto__" || key === "toJSON"

const normalEntry = (key: string | number, value: unknown, depthLeft: number): unknown => {
  try {
    if (typeof key === "string" && isReserved(key)) throw new Unsendable("is a reserved key")
    return normal(value, depthLeft - 1)
  } catch (thrown) {
    if (thrown instanceof Unsendable) thrown.path.unshift(key)
    throw thrown
  }
}

const normal = (value: unknown, depthLeft: number): unknown => {
  if (typeof value === "string") return normalText(value)
  if (typeof value === "number") {
    if (!Number.isFinite(value)) throw new Unsendable(`is ${value}`)
    // Some encodings keep the sign of −0 and others do not.
    return value === 0 ? 0 : value
  }
  if (value === null || typeof value === "boolean") return value
  if (value instanceof Uint8Array) return new Uint8Array(value)
  const isList = Array.isArray(value)
  // An instance of the program's own class is sent as a record of its fields.
  if (!isList && Object.prototype.toString.call(value) !== "[object Object]") {
    throw new Unsendable(`is ${kindOf(value) ?? "not a record"}`)
  }
  if (depthLeft === 0) throw new Unsendable(`is nested more than ${valueDepthMax} deep`)
  if (isList) return Array.from(value, (item, at) => normalEntry(at, item, depthLeft))
  const copy: Record<string, unknown> = {}
  for (const written of Object.keys(value as object)) {
    const key = normalText(written)
    const field = (value as typeof copy)[written]
    if (field !== undefined) copy[key] = normalEntry(key, field, depthLeft)
  }
  return copy
}

const stepsShownMax = 4

const describe = (thrown: unknown): string => {
  if (!(thrown instanceof Unsendable)) return thrown instanceof Error ? thrown.message : String(thrown)
  const { path, problem } = thrown
  const field = path.slice(0, stepsShownMax).join(".").slice(0, 64) + (path.length > stepsShownMax ? "…" : "")
  return `${field || "it"} ${problem}`
}

/**
 * Checks a value against the limits and, with `problemOf`, against its schema. Never throws. What a filter of the
 * schema throws may be secret, so with `onThrow` it goes there, and the returned problem leaves it out.
 */
export const checkBy = (
  kind: Kind,
  value: unknown,
  problemOf: ProblemOf | undefined,
  bytesMax: number = kinds[kind].bytesMax,
  onThrow?: (problem: string) => void
): Checked => {
  const { schema: name } = kinds[kind]
  const mismatch = (one: unknown): string | null => {
    const problem = problemOf?.(one) ?? null
    return problem === null ? null : `The ${kind} does not match the game's ${name} schema: ${problem}`
  }
  try {
    const copy = normal(value, valueDepthMax)
    const bytes = weightOf(copy) < bytesMax ? 0 : encodeBody(copy, "msgpack").length
    if (bytes > bytesMax) return `The ${kind} has ${bytes} bytes, but the limit is ${bytesMax}.`
    return mismatch(copy) ?? { value: copy }
  } catch (thrown) {
    if (thrown instanceof Unsendable) return `The ${kind} is not plain data: ${describe(thrown)}.`
    const problem = `The ${kind} could not be checked: ${describe(thrown)}`
    if (onThrow === undefined) return problem
    onThrow(problem)
    return `The ${kind} could not be checked. The log has the details.`
  }
}
