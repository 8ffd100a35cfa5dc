/** Describes an error in the rules for their developer. */
import { findSourceMap } from "node:module"
import { inspect } from "node:util"
import { describe } from "../../../core/data/text/Thrown.ts"
import { framesOf } from "../../../games/Mutations.ts"
import type { Problem } from "../../../protocol/DevChannel.ts"
import type { Event } from "../../../protocol/Event.ts"

const moveLengthMax = 1_000

export const problemOf = (thrown: unknown): Problem => ({
  message: describe(thrown, 0),
  frames: thrown instanceof Error ? framesOf(thrown) : []
})

const show = (value: unknown): string => inspect(value, { depth: 6, breakLength: Infinity, compact: true })

const textOf = (event: Event): string => {
  switch (event._tag) {
    case "actions":
      return `${typeof event.by === "number" ? "seat" : "spectator"} ${event.by} sent `
        + event.actions.map(show).join(", ")
    case "tick":
      return event.inputs.map(([seat, , input]) => `seat ${seat} sent the input ${show(input)}`).join(", ")
        || "a tick without inputs"
    case "idled":
      return "a tick without inputs"
    case "commanded":
      return `the backend sent ${show(event.command)}`
    case "settled":
      return `an effect was answered with ${show(event.answer)}`
    case "seated":
      return `${event.profile.name} joined`
    default:
      return `the event "${event._tag}"${"seat" in event ? ` of seat ${event.seat}` : ""}`
  }
}

export const moveOf = (event: Event): string => textOf(event).slice(0, moveLengthMax)

/** A frame for the first line of a rule. The stack has none if the rule did not return, or if its result is invalid. */
export const definitionOf = (rule: unknown, module: { readonly url: string; readonly text: string }): string | null => {
  const at = typeof rule === "function" ? module.text.indexOf(String(rule)) : -1
  if (at === -1) return null
  const lines = module.text.slice(0, at).split("\n")
  const entry = findSourceMap(module.url)?.findEntry(lines.length - 1, lines.at(-1)!.length)
  return entry !== undefined && "originalSource" in entry
    ? `at ${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
    : null
}
