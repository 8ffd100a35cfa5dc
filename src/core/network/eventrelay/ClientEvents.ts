/** The events that a relay client reports, and the results of sending. */
import type { ClientId, Event, FromRelay, Member, Reason, Text } from "../../../protocol/EventRelay.ts"

/** `at` is the relay's clock, in milliseconds since 1970. */
export type RelayEvent =
  | {
    readonly _tag: "connected"
    readonly id: ClientId
    readonly channel: string
    readonly members: ReadonlyArray<Member>
    readonly at: number
  }
  | { readonly _tag: "joined"; readonly member: Member; readonly at: number }
  | { readonly _tag: "left"; readonly member: Member; readonly at: number }
  | { readonly _tag: "gone"; readonly member: Member; readonly reason: Reason; readonly at: number }
  | Sent
  | { readonly _tag: "history"; readonly events: ReadonlyArray<Sent>; readonly at: number }
  /** The rate limit per event kind has changed. */
  | { readonly _tag: "rate"; readonly perSecond: number }
  | { readonly _tag: "refused"; readonly reason: Reason; readonly detail: string }
  /**
   * `reason` is the relay's, or null if it gave none. `retryInMs` is the delay before reconnecting, or null if there
   * will be no retry.
   */
  | {
    readonly _tag: "disconnected"
    readonly reason: Reason | null
    readonly detail: string
    readonly retryInMs: number | null
  }
  /** `count` events were dropped because they were not read in time. */
  | { readonly _tag: "missed"; readonly count: number }

export interface Sent {
  readonly _tag: "event"
  /** The event, or the raw line if a plain client sent something other than JSON. */
  readonly event: unknown
  readonly from: ClientId
  readonly kind: string | null
  readonly seq: number
  readonly at: number
}

/**
 * `sent`: the event was written. `waits`: it is queued, and may be replaced by a newer one of its kind. With any other
 * result it was not sent, because it is too large, is not JSON, the queue is full or the connection is closed for good.
 */
export type SendResult = "sent" | "waits" | "too long" | "no JSON" | "too much waits" | "closed"

const sentOf = (message: typeof Event.Type | typeof Text.Type): Sent => ({
  _tag: "event",
  event: "event" in message ? message.event : message.text,
  from: message.from,
  kind: "event" in message ? message.kind ?? null : null,
  seq: message.seq,
  at: message.at
})

/** Converts a relay message to a client event, or returns null if it is internal. */
export const toRelayEvent = (message: FromRelay): RelayEvent | null => {
  if ("event" in message || "text" in message) return sentOf(message)
  if ("welcome" in message) {
    const { channel, id, members } = message.welcome
    return { _tag: "connected", id, channel, members, at: message.at }
  }
  if ("join" in message) return { _tag: "joined", member: message.join, at: message.at }
  if ("leave" in message) return { _tag: "left", member: message.leave, at: message.at }
  if ("gone" in message) return { _tag: "gone", member: message.gone, reason: message.reason, at: message.at }
  if ("history" in message) return { _tag: "history", events: message.history.map(sentOf), at: message.at }
  if ("rate" in message) return { _tag: "rate", perSecond: message.rate.perSecond }
  if ("error" in message) return { _tag: "refused", ...message.error }
  return null
}
