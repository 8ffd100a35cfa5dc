/** One WebSocket to a relay: its subscription, its authentication (NIP-42) and its pings. */
import { Alarm, type Clock } from "../Clock.ts"
import { framesSubscription } from "../Driver.ts"
import { printable } from "../ServerUrls.ts"
import { kindOf, needsAuth, type Problem, read, refusalOf, type RelayMessage } from "./Messages.ts"
import type { Signer } from "./Signer.ts"

/** Relays forward kinds from 20000 to 29999 without storing them. */
export const eventKind = 24_377
const authKind = 22_242
const pingSubscription = "ping"

const connectTimeoutMs = 10_000
/** Not every relay marks the end of stored events. */
const storedMs = 4_400
/** How long to wait for authentication before a request is repeated. Not every relay confirms it. */
export const authWaitMs = 1_000
const subscribeTriesMax = 4
/** The limit on answers to challenges per minute, since each costs a signature. */
const authsMax = 6
/** A notice that comes this shortly before the connection ends is taken as the reason. */
const explainsMs = 5_000
/** A frame is dropped if this many bytes are waiting to be sent. */
const backlogBytesMax = 1024 * 1024
/** The close code for "try again later". */
const overloaded = 1_013

export interface Site {
  readonly url: string
  readonly topic: string
  readonly websocket: typeof WebSocket
  readonly clock: Clock
  readonly signer: Signer
}

export type ConnectionEvent =
  /** The subscription is live. */
  | { readonly _tag: "ready" }
  /** Something has arrived. It precedes the event for what that was. */
  | { readonly _tag: "heard" }
  | { readonly _tag: "authenticated" }
  | { readonly _tag: "frame"; readonly bytes: Uint8Array }
  | Extract<RelayMessage, { readonly _tag: "event" | "ok" | "notice" }>
  | { readonly _tag: "ended"; readonly problem: Problem }

export class Connection {
  openedAtMs: number | null = null
  /** Whether the relay has sent a binary message, as only `hostless meet` does. */
  hasFrames = false
  private socket: WebSocket | null = null
  private readonly alarm: Alarm
  private onAlarm = (): void => this.end({ kind: null, detail: "connection timed out" })
  private isPingOpen = false
  private subscribeTries = 0
  private awaitsAuth = false
  private auth: { readonly challenge: string; readonly id: string; refusal: string | null } | null = null
  private authsAtMs: Array<number> = []
  private notice = { text: "", atMs: -Infinity }
  private isClosed = false

  /** Events are asynchronous, and none follows `ended` or `close`. */
  constructor(private readonly site: Site, private readonly emit: (event: ConnectionEvent) => void) {
    this.alarm = new Alarm(site.clock, () => this.onAlarm())
    this.alarm.set(site.clock.nowMs() + connectTimeoutMs)
    try {
      this.socket = new site.websocket(site.url)
      this.listen(this.socket)
    } catch (error) {
      // A page that is served over HTTPS may not open ws:// URLs.
      this.after(0, () => this.end({ kind: null, detail: printable((error as Error).message) }))
    }
  }

  send(...message: ReadonlyArray<unknown>): void {
    if (this.socket?.readyState === 1) this.socket.send(JSON.stringify(message))
  }

  sendFrame(bytes: Uint8Array): void {
    const { socket } = this
    if (!this.hasFrames || socket?.readyState !== 1 || socket.bufferedAmount > backlogBytesMax) return
    socket.send(bytes as Uint8Array<ArrayBuffer>)
  }

  /** Browsers cannot send WebSocket pings. Every relay answers a new request, even if only to refuse it. */
  ping(): void {
    this.closePing()
    this.isPingOpen = true
    this.send("REQ", pingSubscription, { ids: ["0".repeat(64)], limit: 1 })
  }

  close(): void {
    this.isClosed = true
    this.alarm.set(Infinity)
    this.socket?.close()
  }

  private after(delayMs: number, act: () => void): void {
    this.onAlarm = act
    this.alarm.set(this.site.clock.nowMs() + delayMs)
  }

  private end(problem: Problem): void {
    if (this.isClosed) return
    this.close()
    this.emit({ _tag: "ended", problem })
  }

  private listen(socket: WebSocket): void {
    const failed = (detail: string): void => this.end({ kind: kindOf(detail), detail })
    socket.binaryType = "arraybuffer"
    socket.addEventListener("open", () => {
      if (this.isClosed) return
      this.openedAtMs = this.site.clock.nowMs()
      this.subscribe()
    })
    socket.addEventListener("message", ({ data }) => {
      if (this.isClosed) return
      this.hasFrames ||= typeof data !== "string"
      this.emit({ _tag: "heard" })
      if (typeof data !== "string") return this.emit({ _tag: "frame", bytes: new Uint8Array(data) })
      const message = read(data)
      if (message !== null) this.receive(message)
    })
    // Only Node's errors have a message.
    socket.addEventListener("error", (event) => {
      failed(printable((event as ErrorEvent).message || this.recentNotice() || "connection failed"))
    })
    socket.addEventListener("close", ({ code, reason }) => {
      const detail = printable(reason) || this.recentNotice() || "the relay closed the connection"
      if (code === overloaded) this.end({ kind: kindOf(detail) ?? "rate-limited", detail })
      else failed(detail)
    })
  }

  private recentNotice(): string {
    return this.site.clock.nowMs() - this.notice.atMs < explainsMs ? this.notice.text : ""
  }

  private subscribe(): void {
    this.awaitsAuth = false
    this.send("REQ", framesSubscription, { kinds: [eventKind], "#x": [this.site.topic], limit: 1 })
    this.after(storedMs, () => {
      const notice = this.recentNotice()
      if (kindOf(notice) !== null || /error/i.test(notice)) this.end(refusalOf(notice))
      else this.emit({ _tag: "ready" })
    })
  }

  private closePing(): void {
    if (this.isPingOpen) this.send("CLOSE", pingSubscription)
    this.isPingOpen = false
  }

  private receive(message: RelayMessage): void {
    switch (message._tag) {
      case "auth":
        return this.authenticate(message.challenge)
      case "ok":
        return message.id === this.auth?.id ? this.onAuthVerdict(this.auth, message.reason) : this.emit(message)
      case "notice":
        this.notice = { text: message.text, atMs: this.site.clock.nowMs() }
        return this.emit(message)
      case "event":
        return message.subscription === framesSubscription ? this.emit(message) : undefined
      case "eose":
        if (message.subscription === pingSubscription) return this.closePing()
        if (message.subscription !== framesSubscription || this.awaitsAuth) return
        this.subscribeTries = 0
        this.alarm.set(Infinity)
        return this.emit({ _tag: "ready" })
      case "closed":
        if (message.subscription === pingSubscription) this.isPingOpen = false
        if (message.subscription !== framesSubscription) return
        if (!needsAuth(message.reason) || ++this.subscribeTries >= subscribeTriesMax) {
          return this.end(refusalOf(this.auth?.refusal ?? message.reason))
        }
        this.awaitsAuth = true
        return this.after(authWaitMs, () => this.subscribe())
    }
  }

  private authenticate(challenge: string): void {
    const { clock, signer, url } = this.site
    this.authsAtMs = this.authsAtMs.filter((atMs) => clock.nowMs() - atMs < 60_000)
    if (this.isClosed || this.authsAtMs.length >= authsMax) return
    this.authsAtMs.push(clock.nowMs())
    const event = signer.sign(authKind, [["relay", url], ["challenge", challenge]], "")
    this.auth = { challenge, id: event.id, refusal: null }
    this.send("AUTH", event)
  }

  private onAuthVerdict(auth: NonNullable<Connection["auth"]>, reason: string | null): void {
    const isRepeated = auth.refusal !== null
    auth.refusal = reason
    if (reason === null) {
      if (this.awaitsAuth) this.subscribe()
      this.emit({ _tag: "authenticated" })
    } else if (kindOf(reason) === "clock" && !isRepeated) {
      this.site.signer.correct(reason, (isWorthRetrying) => isWorthRetrying && this.authenticate(auth.challenge))
    }
  }
}
