/**
 * A meeting driver for one Nostr relay (NIP-01). Messages are ephemeral events, signed with a throwaway key and tagged
 * with the topic.
 */
import { AbstractRelay } from "nostr-tools/abstract-relay"
import { finalizeEvent, generateSecretKey, type verifyEvent } from "nostr-tools/pure"
import {
  allOf,
  framesSubscription,
  type MeetingCommand,
  type MeetingDriver,
  type MeetingEvent,
  type RelayStatus
} from "./Driver.ts"

/** Relays forward kinds from 20000 to 29999 without storing them. */
const kind = 24_377

const connectTimeoutMs = 10_000
/** The delay between attempts to connect doubles from `least` to `most`, or to `soon` if the relay worked recently. */
const retryMs = { least: 250, soon: 2_000, most: 15_000 }
const recentMs = 300_000
/** An attempt that has taken this long may have started on a network that is gone, so another may run beside it. */
const overlapMs = 1_000
/** A connection that lasts this long resets the delay. */
const stableMs = 10_000
/** How long a relay may be silent before it is pinged. */
const idleMs = 5_000
/**
 * How long a ping may go unanswered before a second connection is opened, normally and if the network may have changed,
 * and before the first is given up.
 */
const pingMs = { usual: 2_000, urgent: 500, fail: 10_000 }
/** A frame is dropped if this many bytes are waiting to be sent. */
const backlogBytesMax = 1024 * 1024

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

type Timer = ReturnType<typeof setTimeout>

interface Connection {
  readonly relay: AbstractRelay
  /** Set once the relay has sent a binary message on it. */
  frames: WebSocket | null
}

/**
 * After a change of network, a WebSocket stays open but delivers nothing. A lost packet looks the same at first. So a
 * connection that does not answer stays in use while another is opened, and the first of them to answer is kept.
 */
class RelayClient {
  private readonly secretKey = generateSecretKey()
  private readonly attempts = new Set<Connection>()
  private current: Connection | null = null
  private status: RelayStatus
  private delayMs = retryMs.least
  private attemptedAt = -Infinity
  private connectedAt = -Infinity
  private heardAt = -Infinity
  private pingedAt: number | null = null
  private isClosed = false
  private timer: Timer | undefined

  constructor(
    private readonly url: string,
    private readonly websocket: typeof WebSocket,
    private readonly topic: string,
    private readonly emit: (event: MeetingEvent) => void
  ) {
    this.status = { url, state: "connecting", detail: null }
    this.timer = setTimeout(() => {
      emit({ _tag: "relay", status: this.status })
      this.act()
    })
  }

  readonly control = (command: MeetingCommand): void => {
    const { current } = this
    switch (command._tag) {
      case "publish":
        return current === null ? undefined : this.publish(current, command.bytes)
      case "frame": {
        const socket = command.url === this.url ? current?.frames : null
        if (socket?.readyState !== 1 || socket.bufferedAmount > backlogBytesMax) return
        return socket.send(command.bytes as Uint8Array<ArrayBuffer>)
      }
      case "check":
        return this.check()
      case "close":
        this.isClosed = true
        clearTimeout(this.timer)
        this.current = null
        this.cancelAttempts()
        // The library sends in a microtask, so wait for a last message to leave.
        return queueMicrotask(() => current?.relay.close())
    }
  }

  private check(): void {
    const { current, pingedAt } = this
    const isDue = current !== null && pingedAt === null
      || Date.now() - this.attemptedAt >= overlapMs && Date.now() - (pingedAt ?? -Infinity) >= pingMs.urgent
    if (isDue && !this.isClosed) this.act(pingMs.urgent)
  }

  private report(state: RelayStatus["state"], detail: string | null): void {
    if (state === this.status.state && detail === this.status.detail) return
    this.emit({ _tag: "relay", status: this.status = { url: this.url, state, detail } })
  }

  private after(delayMs: number): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.act(), delayMs)
  }

  /** Takes the next step: pings a connection, or tries a new one. */
  private act(patienceMs: number = pingMs.usual): void {
    const { current, pingedAt } = this
    if (current !== null && pingedAt === null) {
      this.pingedAt = Date.now()
      // Browsers cannot send WebSocket pings. Every relay answers a request, even if only to refuse it.
      current.relay.send(JSON.stringify(["REQ", "ping", { ids: ["0".repeat(64)], limit: 1 }])).catch(() => {})
      return this.after(patienceMs)
    }
    if (current !== null && Date.now() - pingedAt! > pingMs.fail) return this.fail(current, "no answer")
    this.connect()
    this.after(Math.max(overlapMs, this.nextDelayMs()))
  }

  private nextDelayMs(): number {
    const delayMs = Math.min(this.delayMs, Date.now() - this.heardAt < recentMs ? retryMs.soon : retryMs.most)
    this.delayMs = 2 * delayMs
    return delayMs * (0.5 + Math.random() / 2)
  }

  private connect(): void {
    const { topic, url, websocket } = this
    let socket: WebSocket
    const websocketImplementation = class extends websocket {
      constructor(address: string | URL) {
        super(address)
        this.binaryType = "arraybuffer"
        // oxlint-disable-next-line typescript/no-this-alias -- the library keeps its socket private
        socket = this
      }
    }
    const relay = new AbstractRelay(url, { verifyEvent: unchecked, websocketImplementation })
    const connection: Connection = { relay, frames: null }
    const onText = relay._onmessage.bind(relay)
    relay._onmessage = (event) => {
      if (this.current === connection) this.heard()
      if (typeof event.data === "string") return onText(event)
      if (this.current !== connection) return
      connection.frames = socket
      this.emit({ _tag: "frame", url, bytes: new Uint8Array(event.data) })
    }
    relay.onnotice = () => {}
    const fail = (why: unknown): void => this.fail(connection, why)
    const subscribe = (): void =>
      void relay.subscribe([{ kinds: [kind], "#x": [topic], limit: 1 }], {
        id: framesSubscription,
        // Some relays keep ephemeral events for a while. Those come before the end of stored events, and are stale.
        oneose: () => this.adopt(connection),
        onevent: ({ content }) => {
          const bytes = this.current === connection ? fromBase64(content) : null
          if (bytes !== null) this.emit({ _tag: "message", bytes })
        },
        onclose: fail
      })
    this.attempts.add(connection)
    this.attemptedAt = Date.now()
    relay.connect({ timeout: connectTimeoutMs }).then(subscribe).catch(fail)
  }

  private adopt(connection: Connection): void {
    if (!this.attempts.delete(connection)) return
    const before = this.current
    this.current = connection
    before?.relay.close()
    if (before !== null) this.report("connecting", null)
    this.connectedAt = Date.now()
    this.heard()
    this.after(idleMs)
    this.report("connected", null)
  }

  private heard(): void {
    // Frames arrive far too often to restart the timer for each.
    if (this.pingedAt === null && this.attempts.size === 0 && Date.now() - this.heardAt < overlapMs) return
    this.heardAt = Date.now()
    this.pingedAt = null
    if (this.heardAt - this.connectedAt > stableMs) this.delayMs = retryMs.least
    this.cancelAttempts()
    this.after(idleMs)
  }

  private cancelAttempts(): void {
    const attempts = Array.from(this.attempts)
    this.attempts.clear()
    for (const { relay } of attempts) relay.close()
  }

  private fail(connection: Connection, why: unknown): void {
    const wasCurrent = this.current === connection
    if (!wasCurrent && !this.attempts.delete(connection)) return
    if (wasCurrent) this.current = this.pingedAt = null
    connection.relay.close()
    if (this.current === null) this.report("failed", detailOf(why))
    if (wasCurrent) this.after(this.nextDelayMs())
  }

  private publish(connection: Connection, bytes: Uint8Array): void {
    const event = {
      kind,
      created_at: Math.floor(Date.now() / 1000),
      tags: [["x", this.topic]],
      content: toBase64(bytes)
    }
    const answered = (detail: string | null): void => {
      if (this.current === connection) this.report("connected", detail)
    }
    connection.relay.publish(finalizeEvent(event, this.secretKey))
      .then(() => answered(null), (why) => answered(detailOf(why)))
  }
}

/** Uses all of the relays at once, and reconnects to each until it is closed. The URLs must be valid. */
export const driver = (urls: ReadonlyArray<string>, websocket: typeof WebSocket): MeetingDriver =>
  allOf(
    Array.from(new Set(urls), (url): MeetingDriver => (topic, emit) =>
      new RelayClient(url, websocket, topic, emit).control)
  )
