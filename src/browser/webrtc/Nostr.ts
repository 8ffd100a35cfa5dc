/**
 * A meeting driver for Nostr relays (NIP-01). Messages are ephemeral events, signed with a throwaway key and tagged
 * with the topic.
 */
import { type Clock, systemClock } from "./Clock.ts"
import { allOf, type MeetingDriver } from "./Driver.ts"
import { RelayClient } from "./nostr/RelayClient.ts"
import { Signer } from "./nostr/Signer.ts"
import { invalidRelay, redacted } from "./ServerUrls.ts"

/**
 * The fraction of the thread's time that signing may take, for all relays together. The same thread runs the peer
 * connections, so on a slow device the repeats of a signal would otherwise delay the answer that they are waiting for.
 */
const signingShare = 0.25

export interface Options {
  readonly clock?: Clock
  /** Finds out the time, once the relay at `url` has refused an event's date. Answers null if it cannot. */
  readonly askDate?: (url: string, answer: (dateMs: number | null) => void) => void
  /** Entries of the settings that are not URLs. Each is reported as a relay that has failed. */
  readonly invalid?: ReadonlyArray<string>
}

/** Uses all of the relays at once, and reconnects to each until it is closed. The URLs must be valid. */
export const driver = (
  urls: ReadonlyArray<string>,
  websocket: typeof WebSocket,
  { askDate = (_url, answer) => answer(null), clock = systemClock, invalid = [] }: Options = {}
): MeetingDriver => {
  const connecting = (url: string): MeetingDriver => (topic, emit) => {
    const signer = new Signer(clock, (answer) => askDate(url, answer), signingShare / urls.length)
    return new RelayClient({ url, topic, websocket, clock, signer }, emit).control
  }
  const failing = (text: string): MeetingDriver => (_topic, emit) => {
    const status = { url: redacted(text), state: "failed", detail: invalidRelay, refusal: "invalid" } as const
    const cancel = clock.after(0, () => emit({ _tag: "relay", status }))
    return ({ _tag }) => _tag === "close" ? cancel() : undefined
  }
  return allOf([...Array.from(new Set(urls), connecting), ...invalid.map(failing)])
}
