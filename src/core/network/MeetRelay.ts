/**
 * The rules of `hostless meet`, a Nostr relay that only forwards ephemeral events to the subscribers of their topic
 * (the tag `x`). It stores nothing. It checks no signatures, because anybody can make up a key, and nodes authenticate
 * the content themselves.
 */
import type { ClientMessage, Filter, NostrEvent } from "../../protocol/Nostr.ts"
import { membersMax } from "../../protocol/Reign.ts"
import { SourceBuckets } from "./admission/SourceBuckets.ts"
import { TokenBucket } from "./admission/TokenBucket.ts"
import { SharedQuota } from "./routes/HourlyQuota.ts"

/**
 * A fixed number of places that a few addresses cannot fill. An address may take another place only while it holds fewer
 * than are free: one address gets half of them, the next a quarter, and so on. When none is free, an address without a
 * place gets the newest place of the address that holds the most.
 */
class Places<Holder> implements Iterable<Holder> {
  private readonly addresses = new Map<string, Array<Holder>>()
  private count = 0

  constructor(private readonly most: number) {}

  get size(): number {
    return this.count
  }

  /** Takes a place, or returns the limit that prevents it. `evicted` has lost its place to the new holder. */
  take(holder: Holder, address: string): "address" | "all" | { readonly evicted: Holder | null } {
    const own = this.addresses.get(address) ?? []
    let evicted: Holder | null = null
    if (own.length >= this.most - this.count) {
      if (own.length > 0) return "address"
      const largest = Array.from(this.addresses.values()).reduce((a, b) => b.length > a.length ? b : a, own)
      if (largest.length < 2) return "all"
      evicted = largest.pop()!
    } else this.count++
    own.push(holder)
    this.addresses.set(address, own)
    return { evicted }
  }

  /** Does nothing if the holder has no place. */
  leave(holder: Holder, address: string): void {
    const own = this.addresses.get(address) ?? []
    if (!own.includes(holder)) return
    own.splice(own.indexOf(holder), 1)
    this.count--
    if (own.length === 0) this.addresses.delete(address)
  }

  *[Symbol.iterator](): Iterator<Holder> {
    for (const holders of this.addresses.values()) yield* holders
  }
}

/** The maximum number of topics per connection, of filters per subscription, and of subscriptions per topic. */
export const topicsMax = 8
export const filtersMax = 8
export const subscribersMax = 2 * membersMax
/** A burst is this many seconds' worth of messages. A newcomer sends a few for each node in its room. */
export const burstSeconds = 10
/** All connections from one address together may send this many times the rate of one. */
export const addressFactor = 8
/** A message counts once against the rate for each started unit of this size. */
const unitBytes = 4_096
/** The bytes that the events of one address may make the server send. An event counts once for each subscriber. */
export const fanOut = { bytesPerSecond: 3e6, burstBytes: 17e6 } as const
/** The default hourly quota on those bytes for all addresses together. One address may use a quarter. */
export const signalBytesUsual = 16_384e6

/** Clients retry after `rate-limited:`, and give up after `blocked:`. Each fits a WebSocket close frame. */
export const refusals = {
  rate: "rate-limited: too many messages",
  addressRate: "rate-limited: too many messages from your address",
  fanOut: "rate-limited: too much signalling from your address",
  addressQuota: "rate-limited: your address has used up its signalling quota for this hour",
  totalQuota: "rate-limited: the server's signalling quota is running out for this hour",
  roomFull: "rate-limited: the room is full",
  roomShare: "rate-limited: too many players from your address in this room",
  serverFull: "rate-limited: the server is full",
  addressFull: "rate-limited: too many connections from your address",
  topics: `blocked: at most ${topicsMax} topics per connection`,
  filters: `blocked: at most ${filtersMax} filters per subscription`,
  kind: "blocked: only ephemeral events with an x tag are relayed",
  noTopic: "unsupported: subscribe to a topic with #x",
  invalid: "invalid: expected EVENT, REQ or CLOSE"
} as const

export interface Client {
  readonly send: (text: string) => void
  /** Whether the client is too far behind to be sent events. Nodes repeat what is lost. */
  readonly isBehind?: () => boolean
  readonly subscribed?: (id: string, topic: string) => void
  readonly unsubscribed?: (id: string) => void
  /** The session has ended, and the client has been sent the reason. */
  readonly ended?: (reason: string) => void
}

export interface Session {
  /** Handles a message of the given size; `read` returns null if it is invalid. Returns false once the session has ended. */
  readonly receive: (bytes: number, read: () => ClientMessage | null, nowMs: number) => boolean
  /** Ends the session, and sends the client the reason. */
  readonly end: (reason: string) => void
  readonly close: () => void
}

/** One topic of a subscription. */
interface Subscriber {
  readonly connection: Connection
  readonly topic: string
  /** The text that precedes an event. */
  readonly head: string
  readonly headBytes: number
  /** Null for all kinds. */
  readonly kinds: ReadonlySet<number> | null
}

const utf8 = new TextEncoder()
const isEphemeral = (kind: number): boolean => kind >= 20_000 && kind < 30_000

const kindsOf = (filters: ReadonlyArray<Filter>, topic: string): Subscriber["kinds"] => {
  const lists = filters.filter((filter) => filter["#x"]?.includes(topic)).map(({ kinds }) => kinds)
  return lists.includes(undefined) ? null : new Set(lists.flatMap((kinds) => kinds!))
}

class Connection {
  readonly subscriptions = new Map<string, Array<Subscriber>>()
  isOver = false

  constructor(readonly client: Client, readonly address: string) {}

  reply(...message: ReadonlyArray<unknown>): void {
    this.client.send(JSON.stringify(message))
  }
}

export class MeetRelay {
  private readonly topics = new Map<string, Places<Subscriber>>()
  private readonly addresses: SourceBuckets
  private readonly sent = new SourceBuckets(fanOut.bytesPerSecond, fanOut.burstBytes)
  private readonly quota: SharedQuota

  /** `perSecond` is the rate limit on one connection's messages. `onRefusal` is called with each reason given. */
  constructor(
    private readonly perSecond: number,
    signalBytes: number = signalBytesUsual,
    private readonly onRefusal: (reason: string, address: string) => void = () => {}
  ) {
    this.addresses = new SourceBuckets(addressFactor * perSecond, addressFactor * perSecond * burstSeconds)
    this.quota = new SharedQuota(signalBytes / 4, signalBytes)
  }

  open(client: Client, address: string, openedAtMs: number): Session {
    const { perSecond } = this
    const rate = new TokenBucket(perSecond, perSecond * burstSeconds, openedAtMs)
    const patience = new TokenBucket(perSecond, perSecond * burstSeconds, openedAtMs)
    const connection = new Connection(client, address)
    return {
      receive: (bytes, read, nowMs) => {
        if (connection.isOver) return false
        const cost = Math.max(1, Math.ceil(bytes / unitBytes))
        const limited = !rate.take(cost, nowMs)
          ? refusals.rate
          : this.addresses.take(address, cost, nowMs)
          ? null
          : refusals.addressRate
        const refusal = this.handle(connection, read(), limited, nowMs)
        if (refusal !== null) {
          this.onRefusal(refusal, address)
          if (!patience.take(cost, nowMs)) this.end(connection, refusal)
        }
        return !connection.isOver
      },
      end: (reason) => this.end(connection, reason),
      close: () => this.close(connection)
    }
  }

  /** Returns the reason if the message is refused. */
  private handle(
    connection: Connection,
    message: ClientMessage | null,
    limited: string | null,
    nowMs: number
  ): string | null {
    if (message === null) {
      connection.reply("NOTICE", refusals.invalid)
      return refusals.invalid
    }
    if (message[0] === "EVENT") {
      const refusal = limited ?? this.publish(message[1], connection.address, nowMs)
      connection.reply("OK", message[1].id, refusal === null, refusal ?? "")
      return refusal
    }
    const [type, id, ...filters] = message
    this.unsubscribe(connection, id)
    if (type === "CLOSE") return limited
    const refusal = limited ?? this.subscribe(connection, id, filters)
    if (refusal === null) {
      connection.reply("EOSE", id)
      for (const { topic } of connection.subscriptions.get(id) ?? []) connection.client.subscribed?.(id, topic)
      return null
    }
    this.unsubscribe(connection, id)
    connection.reply("CLOSED", id, refusal)
    // A client that has found no place would only use up one of its address's connections.
    const isPlaceless = refusal === refusals.roomFull || refusal === refusals.roomShare
    if (isPlaceless && connection.subscriptions.size === 0) this.end(connection, refusal)
    return refusal
  }

  private subscribe(connection: Connection, id: string, filters: ReadonlyArray<Filter>): string | null {
    if (filters.length > filtersMax) return refusals.filters
    const topics = new Set(filters.flatMap((filter) => filter["#x"] ?? []))
    if (topics.size === 0) return refusals.noTopic
    if (Array.from(connection.subscriptions.values()).flat().length + topics.size > topicsMax) return refusals.topics
    const head = `["EVENT",${JSON.stringify(id)},`
    const subscribers: Array<Subscriber> = []
    connection.subscriptions.set(id, subscribers)
    for (const topic of topics) {
      const subscriber = {
        connection,
        topic,
        head,
        headBytes: utf8.encode(head).length,
        kinds: kindsOf(filters, topic)
      }
      const places = this.topics.get(topic) ?? new Places<Subscriber>(subscribersMax)
      const taken = places.take(subscriber, connection.address)
      if (typeof taken === "string") return taken === "all" ? refusals.roomFull : refusals.roomShare
      this.topics.set(topic, places)
      subscribers.push(subscriber)
      if (taken.evicted !== null) this.end(taken.evicted.connection, refusals.roomShare)
    }
    return null
  }

  private unsubscribe({ address, client, subscriptions }: Connection, id: string): void {
    for (const subscriber of subscriptions.get(id) ?? []) {
      const places = this.topics.get(subscriber.topic)
      places?.leave(subscriber, address)
      if (places?.size === 0) this.topics.delete(subscriber.topic)
    }
    if (subscriptions.delete(id)) client.unsubscribed?.(id)
  }

  private end(connection: Connection, reason: string): void {
    if (connection.isOver) return
    if (connection.subscriptions.size === 0) connection.reply("NOTICE", reason)
    for (const id of connection.subscriptions.keys()) connection.reply("CLOSED", id, reason)
    this.close(connection)
    connection.client.ended?.(reason)
  }

  private close(connection: Connection): void {
    connection.isOver = true
    for (const id of connection.subscriptions.keys()) this.unsubscribe(connection, id)
  }

  /** Returns the reason if the event is refused. */
  private publish(event: NostrEvent, address: string, nowMs: number): string | null {
    const topic = event.tags.find(([name]) => name === "x")?.[1]
    if (!isEphemeral(event.kind) || topic === undefined) return refusals.kind
    const exhausted = this.quota.exhausted(address, nowMs)
    if (exhausted !== null) return exhausted.quota === "total" ? refusals.totalQuota : refusals.addressQuota
    const receivers = Array.from(this.topics.get(topic) ?? [])
      .filter(({ connection, kinds }) => (kinds?.has(event.kind) ?? true) && connection.client.isBehind?.() !== true)
    const tail = `${JSON.stringify(event)}]`
    const tailBytes = utf8.encode(tail).length
    const bytes = receivers.reduce((sum, { headBytes }) => sum + headBytes + tailBytes, 0)
    if (!this.sent.take(address, bytes, nowMs)) return refusals.fanOut
    this.quota.charge(address, bytes, nowMs)
    for (const { connection, head } of receivers) connection.client.send(head + tail)
    return null
  }
}
