/** Reads what a Nostr relay sends (NIP-01 and NIP-42). Nothing in it is trusted. */
import type { RefusalKind } from "../Driver.ts"
import { printable } from "../ServerUrls.ts"

/** The maximum size of a message from a relay. */
export const messageBytesMax = 128 * 1024
const challengeLengthMax = 1_024

export type RelayMessage =
  | { readonly _tag: "event"; readonly subscription: string; readonly id: string; readonly bytes: Uint8Array }
  | { readonly _tag: "eose"; readonly subscription: string }
  | { readonly _tag: "closed"; readonly subscription: string; readonly reason: string }
  /** `reason` is null if the event was accepted. */
  | { readonly _tag: "ok"; readonly id: string; readonly reason: string | null }
  | { readonly _tag: "notice"; readonly text: string }
  | { readonly _tag: "auth"; readonly challenge: string }

/** Why a relay did not do what it was asked. `kind` is null for a failure that is no refusal. */
export interface Problem {
  readonly kind: RefusalKind | null
  readonly detail: string
}

/** The first match counts, because relays file a wrong date or a full server under various prefixes. */
const kinds: ReadonlyArray<readonly [RegExp, RefusalKind]> = [
  [/created.?at|timestamp|creation date|event (?:is )?(?:expired|too old)|in the (?:future|past)/i, "clock"],
  [/\b(?:room|server|relay) is full|too many (?:connections|clients|players)/i, "full"],
  [/^rate-limited:|rate.?limit|slow down|too fast|response: 429/i, "rate-limited"],
  [/^(?:blocked|restricted|pow):/, "blocked"]
]

/** Null unless the text names a known reason for a refusal. */
export const kindOf = (text: string): RefusalKind | null => kinds.find(([pattern]) => pattern.test(text))?.[1] ?? null

export const refusalOf = (detail: string): Problem => ({ kind: kindOf(detail) ?? "other", detail })

export const needsAuth = (reason: string): boolean => reason.startsWith("auth-required:")

const reasonOf = (value: unknown): string => typeof value === "string" && value !== "" ? printable(value) : "no reason"

/** Every tab decodes every event of its room, and `Uint8Array.from` is many times slower than this loop. */
const bytesOf = (base64: string): Uint8Array => {
  const text = atob(base64)
  const bytes = new Uint8Array(text.length)
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at)
  return bytes
}

const eventOf = (subscription: string, { content, id }: { content?: unknown; id?: unknown }): RelayMessage | null =>
  typeof content === "string" && typeof id === "string"
    ? { _tag: "event", subscription, id, bytes: bytesOf(content) }
    : null

/** Returns null if the message is invalid or unknown. An event's signature is not checked: its content is authenticated. */
export const read = (text: string): RelayMessage | null => {
  try {
    const message: unknown = text.length > messageBytesMax ? null : JSON.parse(text)
    const [type, first, second, third]: ReadonlyArray<unknown> = Array.isArray(message) ? message : []
    if (typeof first !== "string") return null
    switch (type) {
      case "EVENT":
        return eventOf(first, Object(second))
      case "EOSE":
        return { _tag: "eose", subscription: first }
      case "CLOSED":
        return { _tag: "closed", subscription: first, reason: reasonOf(second) }
      case "OK": {
        // Some relays answer false if they have the event already, or if nobody is subscribed to it.
        const isAccepted = second === true || /^(?:duplicate|mute: no one)/.test(reasonOf(third))
        return { _tag: "ok", id: first, reason: isAccepted ? null : reasonOf(third) }
      }
      case "NOTICE":
        return { _tag: "notice", text: printable(first) }
      case "AUTH":
        return first.length > challengeLengthMax ? null : { _tag: "auth", challenge: first }
      default:
        return null
    }
  } catch {
    return null
  }
}
