/** Estimates sizes without encoding, so that messages and records can be cut before they outgrow their limits. */
import type { Event } from "../../../protocol/Event.ts"

/** An upper bound on the size of plain data in bytes, as MessagePack or bit-packed. It is much cheaper than encoding. */
export const weightOf = (value: unknown): number => {
  if (typeof value === "string") return 5 + 3 * value.length
  if (typeof value !== "object" || value === null) return 9
  if (value instanceof Uint8Array) return 9 + value.length
  let weight = 9
  if (Array.isArray(value)) { for (const item of value) weight += weightOf(item) }
  else for (const key in value) weight += weightOf(key) + weightOf((value as Record<string, unknown>)[key])
  return weight
}

/** The events of one message or journal record are limited to about this weight, a quarter of the largest body. */
export const eventsWeightMax = 1024 * 1024

/** A tick is weighed by its inputs alone, because most ticks have none. */
export const weightOfEvent = (event: Unnumbered): number =>
  event._tag === "tick" ? 32 + weightOf(event.inputs) : weightOf(event)

export const weightOfEvents = (events: ReadonlyArray<Unnumbered>): number =>
  events.reduce((sum, event) => sum + weightOfEvent(event), 0)

type Unnumbered<E = Event> = E extends Event ? Omit<E, "seq"> : never
