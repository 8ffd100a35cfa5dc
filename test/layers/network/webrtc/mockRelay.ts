/** A Nostr relay in memory and in virtual time, and the default policies of well-known relays. */
import { Effect } from "effect"
import * as DriverClock from "../../../../src/layers/network/webrtc/DriverClock.ts"

export interface NostrEvent {
  readonly id: string
  readonly kind: number
  readonly pubkey: string
  readonly created_at: number
  readonly content: string
  readonly tags: ReadonlyArray<ReadonlyArray<string>>
}

export interface Client {
  /** The filter of each open subscription, as JSON. */
  readonly subscriptions: Map<string, string>
  readonly send: (...message: ReadonlyArray<unknown>) => void
  readonly close: (code: number, reason: string) => void
  isAuthenticated: boolean
}

export interface Policy {
  /** Why an event is refused, or null. */
  readonly refuse?: (event: NostrEvent, nowMs: number, client: Client) => string | null
  /** Returns false to leave a request unanswered. */
  readonly request?: (id: string, filter: string, client: Client) => boolean
  /** Returns false to drop a message of any type. */
  readonly admit?: (client: Client, bytes: number, nowMs: number) => boolean
  readonly isSilent?: boolean
  /** Nothing reaches the client, not even the opening of a connection. */
  readonly isUnreachable?: boolean
}

const delayMs = 20

export const mockRelay = Effect.fnUntraced(function*(policy: Policy = {}) {
  const clock = yield* DriverClock.make
  const relay = {
    policy,
    clients: new Set<Client>(),
    opened: 0,
    dropped: 0,
    events: [] as Array<{ readonly event: NostrEvent; readonly refusal: string | null }>
  }

  const publish = (client: Client, event: NostrEvent): void => {
    const refusal = relay.policy.refuse?.(event, clock.dateMs(), client) ?? null
    relay.events.push({ event, refusal })
    if (!relay.policy.isSilent) client.send("OK", event.id, refusal === null, refusal ?? "")
    if (refusal !== null) return
    for (const { send, subscriptions } of relay.clients) {
      for (const [id, filter] of subscriptions) if (filter.includes(event.tags[0]![1]!)) send("EVENT", id, event)
    }
  }

  const receive = (client: Client, text: string): void => {
    if (relay.policy.admit?.(client, text.length, clock.dateMs()) === false) return void relay.dropped++
    const [type, first, second] = JSON.parse(text)
    if (type === "EVENT") publish(client, first)
    else if (type === "CLOSE") client.subscriptions.delete(first)
    else if (type === "AUTH") {
      client.isAuthenticated = first.kind === 22_242 &&
        JSON.stringify(first.tags).includes("[\"challenge\",\"riddle\"]")
      client.send("OK", first.id, client.isAuthenticated, "")
    } else if (relay.policy.request?.(first, JSON.stringify(second), client) !== false) {
      client.subscriptions.set(first, JSON.stringify(second))
      client.send("EOSE", first)
    }
  }

  class Socket extends EventTarget {
    readyState = 0
    private readonly client: Client = {
      subscriptions: new Map(),
      send: (...message) => this.later("message", { data: JSON.stringify(message) }),
      close: (code, reason) => {
        relay.clients.delete(this.client)
        this.later("close", { code, reason })
      },
      isAuthenticated: false
    }

    constructor() {
      super()
      relay.opened++
      relay.clients.add(this.client)
      this.addEventListener("open", () => this.readyState = 1)
      this.later("open", {})
    }

    send(text: string): void {
      clock.after(delayMs, () => relay.clients.has(this.client) && receive(this.client, text))
    }

    close(): void {
      this.readyState = 3
      clock.after(delayMs + 1, () => relay.clients.delete(this.client))
    }

    private later(type: string, fields: object): void {
      if (relay.policy.isUnreachable) return
      clock.after(delayMs, () => this.readyState === 3 || this.dispatchEvent(Object.assign(new Event(type), fields)))
    }
  }
  return Object.assign(relay, { clock, websocket: Socket as unknown as typeof WebSocket })
})

/** Counts each key's hits, refused ones too, on a counter that halves in each period. Returns whether it is over `rate`. */
const decaying = (rate: number, periodMs: number): (key: unknown, nowMs: number) => boolean => {
  const counters = new Map<unknown, { readonly count: number; readonly atMs: number }>()
  return (key, nowMs) => {
    const { atMs, count } = counters.get(key) ?? { count: 0, atMs: nowMs }
    const next = count * 0.5 ** ((nowMs - atMs) / periodMs) + 1
    counters.set(key, { count: next, atMs: nowMs })
    return next > rate
  }
}

export const strfry = (): Policy => ({
  admit: (_client, bytes) => bytes <= 65_536,
  refuse: ({ created_at }, nowMs) => {
    const age = nowMs / 1_000 - created_at
    return age > 60 ? "invalid: ephemeral event expired" : age < -900 ? "invalid: created_at too late" : null
  }
})

export const nostream = (): Policy => {
  const [messages, minute, hour] = [decaying(240, 60_000), decaying(60, 60_000), decaying(720, 3_600_000)]
  return {
    admit: (client, bytes, nowMs) => !messages(client, nowMs) && bytes <= 102_400,
    request: (_id, _filter, { subscriptions }) => subscriptions.size < 10,
    refuse: ({ created_at, pubkey }, nowMs) => {
      if (created_at > nowMs / 1_000 + 900) return "rejected: created_at is more than 900 seconds in the future"
      return [minute(pubkey, nowMs), hour(pubkey, nowMs)].includes(true) ? "rate-limited: slow down" : null
    }
  }
}

/** It ignores a request that repeats an open one. */
export const nostrRsRelay = (): Policy => ({
  admit: (_client, bytes) => bytes <= 131_072,
  request: (id, filter, { subscriptions }) => subscriptions.get(id) !== filter,
  refuse: ({ created_at }, nowMs) =>
    created_at > nowMs / 1_000 + 1_800
      ? "invalid: The event created_at field is out of the acceptable range (+1800sec)"
      : null
})
