/**
 * The rules of `hostless meet`, a Nostr relay that only forwards ephemeral events to the subscribers of their topic
 * (the tag `x`). It stores nothing. It checks no signatures, because anybody can make up a key, and nodes authenticate
 * the content themselves.
 */
import type { ClientMessage, Filter, NostrEvent } from "../protocol/Nostr.ts"
import { membersMax } from "../protocol/Reign.ts"
import { SourceBuckets } from "./admission/SourceBuckets.ts"
import { TokenBucket } from "./admission/TokenBucket.ts"

/** The maximum number of topics per connection, and of subscriptions per topic. */
export const topicsMax = 8
export const subscribersMax = 2 * membersMax
/** A burst is this many seconds' worth of messages. A newcomer sends a few for each node in its room. */
export const burstSeconds = 10
/** All connections from one address together may send this many times the rate of one. */
export const addressFactor = 8
/** A message counts once against the rate for each started unit of this size. */
const unitBytes = 4_096

export interface Client {
  readonly send: (text: string) => void
  readonly subscribed?: (id: string, topic: string) => void
}

interface Subscription {
  readonly client: Client
  readonly id: string
  readonly filters: ReadonlyArray<Filter>
  readonly topics: ReadonlySet<string>
}

export interface Session {
  /** Handles a message of the given size; `read` returns null if it is invalid. Returns false if the client must be disconnected. */
  readonly receive: (bytes: number, read: () => ClientMessage | null, nowMs: number) => boolean
  readonly close: () => void
}

const isEphemeral = (kind: number): boolean => kind >= 20_000 && kind < 30_000

export class MeetRelay {
  private readonly topics = new Map<string, Set<Subscription>>()
  private readonly addresses: SourceBuckets

  /** `perSecond` is the rate limit on one connection's messages. */
  constructor(private readonly perSecond: number) {
    this.addresses = new SourceBuckets(addressFactor * perSecond, addressFactor * perSecond * burstSeconds)
  }

  open(client: Client, address: string, openedAtMs: number): Session {
    const { perSecond } = this
    const rate = new TokenBucket(perSecond, perSecond * burstSeconds, openedAtMs)
    const refusals = new TokenBucket(perSecond, perSecond * burstSeconds, openedAtMs)
    const subscriptions = new Map<string, Subscription>()
    const reply = (...message: ReadonlyArray<unknown>): void => client.send(JSON.stringify(message))
    const unsubscribe = (id: string): void => {
      const subscription = subscriptions.get(id)
      subscriptions.delete(id)
      if (subscription !== undefined) this.remove(subscription)
    }
    const subscribe = (id: string, filters: ReadonlyArray<Filter>): string | null => {
      const topics = new Set(filters.flatMap((filter) => filter["#x"] ?? []))
      const taken = Array.from(subscriptions.values()).reduce((count, other) => count + other.topics.size, 0)
      if (topics.size === 0) return "unsupported: subscribe to a topic with #x"
      if (taken + topics.size > topicsMax) return `blocked: at most ${topicsMax} topics per connection`
      if (Array.from(topics).some((topic) => (this.topics.get(topic)?.size ?? 0) >= subscribersMax)) {
        return "blocked: the room is full"
      }
      const subscription = { client, id, filters, topics }
      subscriptions.set(id, subscription)
      for (const topic of topics) this.topics.set(topic, (this.topics.get(topic) ?? new Set()).add(subscription))
      return null
    }
    const handle = (message: ClientMessage, limited: string | null): string | null => {
      if (message[0] === "EVENT") {
        const refusal = limited ?? this.publish(message[1])
        reply("OK", message[1].id, refusal === null, refusal ?? "")
        return refusal
      }
      const [type, id, ...filters] = message
      unsubscribe(id)
      if (type === "CLOSE") return limited
      const refusal = limited ?? subscribe(id, filters)
      if (refusal === null) {
        reply("EOSE", id)
        for (const topic of subscriptions.get(id)!.topics) client.subscribed?.(id, topic)
      } else reply("CLOSED", id, refusal)
      return refusal
    }
    return {
      receive: (bytes, read, nowMs) => {
        const cost = Math.max(1, Math.ceil(bytes / unitBytes))
        const isAllowed = rate.take(cost, nowMs) && this.addresses.take(address, cost, nowMs)
        const message = read()
        if (message === null) reply("NOTICE", "invalid: expected EVENT, REQ or CLOSE")
        else if (handle(message, isAllowed ? null : "rate-limited: too many messages") === null) return true
        return refusals.take(cost, nowMs)
      },
      close: () => subscriptions.forEach(({ id }) => unsubscribe(id))
    }
  }

  private remove(subscription: Subscription): void {
    for (const topic of subscription.topics) {
      const subscribers = this.topics.get(topic)!
      subscribers.delete(subscription)
      if (subscribers.size === 0) this.topics.delete(topic)
    }
  }

  /** Returns the reason if the event is refused. */
  private publish(event: NostrEvent): string | null {
    const topic = event.tags.find(([name]) => name === "x")?.[1]
    if (!isEphemeral(event.kind) || topic === undefined) {
      return "blocked: only ephemeral events with an x tag are relayed"
    }
    const text = JSON.stringify(event)
    for (const { client, filters, id } of this.topics.get(topic) ?? []) {
      const matches = filters.some((one) => one["#x"]?.includes(topic) && (one.kinds?.includes(event.kind) ?? true))
      if (matches) client.send(`["EVENT",${JSON.stringify(id)},${text}]`)
    }
    return null
  }
}
