/**
 * A meeting driver for one Nostr relay (NIP-01). Messages are ephemeral events, signed with a throwaway key and tagged
 * with the topic.
 */
import { AbstractRelay } from "nostr-tools/abstract-relay"
import { finalizeEvent, generateSecretKey, type verifyEvent } from "nostr-tools/pure"
import { allOf, type MeetingDriver, type RelayStatus } from "./Driver.ts"

/** Relays forward kinds from 20000 to 29999 without storing them. */
const kind = 24_377

const connectTimeoutMs = 10_000
/** The delay before reconnecting doubles from the first value to the second. */
const retryMs = { least: 250, most: 15_000 }
/** A connection that lasts this long resets the delay. */
const stableMs = 10_000

/** The content is authenticated with the room's own key, so checking the signature would only cost time. */
const unchecked = (() => true) as unknown as typeof verifyEvent

const toBase64 = (bytes: Uint8Array): string => btoa(String.fromCharCode(...bytes))
const fromBase64 = (text: string): Uint8Array | null => {
  try {
    return Uint8Array.from(atob(text), (character) => character.charCodeAt(0))
  } catch {
    return null
  }
}

/** A relay chooses this text, so it is shortened and stripped of control characters. */
const detailOf = (why: unknown): string =>
  (why instanceof Error ? why.message : String(why)).slice(0, 200).replace(/\p{C}/gu, " ")

const relayDriver = (url: string, websocketImplementation: typeof WebSocket): MeetingDriver => (topic, emit) => {
  const secretKey = generateSecretKey()
  let current: AbstractRelay | null = null
  let status: RelayStatus = { url, state: "connecting", detail: null }
  let delayMs = retryMs.least
  let timer: ReturnType<typeof setTimeout> | undefined

  const report = (state: RelayStatus["state"], detail: string | null): void => {
    if (state !== status.state || detail !== status.detail) {
      emit({ _tag: "relay", status: status = { url, state, detail } })
    }
  }

  const connect = (): void => {
    const relay = current = new AbstractRelay(url, {
      verifyEvent: unchecked,
      websocketImplementation,
      enablePing: true
    })
    let connectedAt = Infinity
    const fail = (why: unknown): void => {
      if (current !== relay) return
      current = null
      relay.close()
      report("failed", detailOf(why))
      if (Date.now() - connectedAt > stableMs) delayMs = retryMs.least
      timer = setTimeout(connect, delayMs * (0.5 + Math.random() / 2))
      delayMs = Math.min(2 * delayMs, retryMs.most)
    }
    const subscribe = (): void =>
      void relay.subscribe([{ kinds: [kind], "#x": [topic], limit: 1 }], {
        // Some relays keep ephemeral events for a while. Those come before the end of stored events, and are stale.
        oneose: () => {
          if (current !== relay) return
          connectedAt = Date.now()
          report("connected", null)
        },
        onevent: ({ content }) => {
          const bytes = current === relay && status.state === "connected" ? fromBase64(content) : null
          if (bytes !== null) emit({ _tag: "message", bytes })
        },
        onclose: fail
      })
    relay.onnotice = () => {}
    relay.connect({ timeout: connectTimeoutMs }).then(subscribe).catch(fail)
  }

  timer = setTimeout(() => {
    emit({ _tag: "relay", status })
    connect()
  })
  return (command) => {
    const relay = current
    if (command._tag === "close") {
      clearTimeout(timer)
      current = null
      // The library sends in a microtask, so wait for a last message to leave.
      return queueMicrotask(() => relay?.close())
    }
    if (relay === null || status.state !== "connected") return
    const event = {
      kind,
      created_at: Math.floor(Date.now() / 1000),
      tags: [["x", topic]],
      content: toBase64(command.bytes)
    }
    const answered = (detail: string | null): void => {
      if (current === relay) report("connected", detail)
    }
    relay.publish(finalizeEvent(event, secretKey)).then(() => answered(null), (why) => answered(detailOf(why)))
  }
}

/** Uses all of the relays at once, and reconnects to each until it is closed. The URLs must be valid. */
export const driver = (urls: ReadonlyArray<string>, websocket: typeof WebSocket): MeetingDriver =>
  allOf(Array.from(new Set(urls), (url) => relayDriver(url, websocket)))
