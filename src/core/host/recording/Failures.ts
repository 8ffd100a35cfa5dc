/** Turns a rule's failure into the plain data that a recording holds. */
import type { Event } from "../../../protocol/Event.ts"
import type { RecordedFailure } from "../../../protocol/Recording.ts"
import { describe } from "../../data/text/Thrown.ts"

export interface RawFailure extends Omit<RecordedFailure, "message" | "stack"> {
  readonly thrown: unknown
}

const messageLengthMax = 1_000
const frameLengthMax = 300
const framesMax = 10

/** As V8 writes it, or else Firefox and Safari. */
const frame = /^(?: +at .*|[^\s@]*@.*:\d+:\d+)$/gm

/** Half a surrogate pair would not survive encoding. */
const cut = (text: string, lengthMax: number): string => text.slice(0, lengthMax).replace(/\p{Surrogate}/gu, "")

const framesOf = (thrown: unknown): ReadonlyArray<string> => {
  try {
    return thrown instanceof Error ? String(thrown.stack).match(frame) ?? [] : []
  } catch {
    return []
  }
}

export const recordedFailure = ({ event, result, rule, thrown }: RawFailure): RecordedFailure => ({
  rule,
  event,
  message: cut(describe(thrown, 0), messageLengthMax),
  stack: framesOf(thrown).slice(0, framesMax).map((line) => cut(line, frameLengthMax)).join("\n"),
  result
})

/** The accounts that the event adds to its room. */
export const arrivalsIn = (event: Event | null): ReadonlyArray<string> => {
  if (event?._tag === "opened") return event.creation?.seats.map(({ account }) => account.id) ?? []
  return (event?._tag === "seated" || event?._tag === "adopted") && event.account ? [event.account.id] : []
}
