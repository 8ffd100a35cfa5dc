/**
 * The connection of a JSON client, between its WebSocket and the two things that serve it: its `ClientSession`, and the
 * client that plays on its behalf (see `JsonPlayer`).
 *
 * A JSON client owes no keepalives and no reports, because every WebSocket library answers pings by itself. Those pongs
 * show both how far it has read and that it is still there. The client that stands in for it must not vouch for it, so its
 * messages reach the `ClientSession` only together with a sign of life.
 */
import type { Endpoint, SocketEvents } from "../../../browser/client/Transport.ts"
import type { Clock } from "../../../browser/webrtc/Clock.ts"
import type { Source } from "../../../core/network/admission/Source.ts"
import { SendWindow } from "../../../core/network/SendWindow.ts"
import type { JsonMessage } from "../../../protocol/JsonSession.ts"
import { toJson } from "../../../protocol/PlainData.ts"
import type { RoomView } from "../../../protocol/View.ts"
import type { AttachedSession, SessionEnd, SessionSocket, SessionsService } from "../../../services/clients/Sessions.ts"
import { silentAfterMs } from "../sessions/ClientSession.ts"

export interface JsonSocket
  extends Pick<SessionSocket, "bufferedBytes" | "hasBacklog" | "hasUnread" | "isGuest" | "isNearby" | "isOpen">
{
  /** Sends a fragment of a text message. */
  readonly write: (bytes: Uint8Array, isLast: boolean) => void
  /** Sends a WebSocket ping whose payload is this byte. */
  readonly ping: (number: number) => void
  /** `over` follows the message `end`. After `moving`, the client should try another server. */
  readonly end: (why: SessionEnd | "over" | "moving") => void
}

/** A sign of life vouches for the messages of this long after it. */
const heardWithinMs = 50
/** The stand-in repeats whatever has no answer, so the oldest messages can be dropped. */
const heldMax = 64

/** A shorter message is copied into one piece, which saves writes. */
const copiedBytesMax = 16 * 1024

const utf8 = new TextEncoder()

export class JsonWire {
  readonly session: AttachedSession
  /** The node's messages, until the stand-in connects. */
  private early: Array<Uint8Array> = []
  private standIn: SocketEvents | null = null
  private held: Array<Uint8Array> = []
  private heardAtMs = -Infinity
  /** When the first keepalive probe after the client's last pong was sent. */
  private probedAtMs: number | null = null
  private readonly window: SendWindow
  /** The game's view that goes with the message which the stand-in has received last. */
  private shared: { readonly room: string; readonly number: number; readonly view: unknown } | null = null

  constructor(
    readonly socket: JsonSocket,
    sessions: SessionsService,
    source: Source,
    private readonly clock: Clock,
    /** Runs a task after the current one, so that neither side is called back from within its own call. */
    private readonly soon: (task: () => void) => void,
    /** Called when the stand-in has given this node up. */
    private readonly abandoned: () => void
  ) {
    this.window = new SendWindow(clock.nowMs)
    this.session = sessions.attach({
      ...socket,
      hasFlowControl: true,
      send: (body) => soon(() => this.standIn === null ? this.early.push(body) : this.standIn.message(body)),
      sendNewest: null,
      shareView: (room, number, view) => soon(() => this.shared = { room, number, view }),
      ask: () => this.probe()
    }, source)
  }

  /** The game's own view, or undefined unless this is the latest view. The stand-in begins to show no other. */
  gameOf({ game, room }: RoomView): unknown {
    return this.shared?.room === room && this.shared.number === game ? this.shared.view ?? null : undefined
  }

  /** A client that sends messages but reads none is not silent. Only its missing pongs show that it has stopped reading. */
  private probe(): void {
    const nowMs = this.clock.nowMs()
    this.probedAtMs ??= nowMs
    if (nowMs - this.probedAtMs >= silentAfterMs && this.socket.hasUnread?.() !== true) this.socket.end("slow")
    else this.socket.ping(this.window.ask())
  }

  /** Whether a state would have to wait, so that a later one should be sent instead. */
  get isBusy(): boolean {
    return !this.window.isOpen || this.window.isStalled
  }

  /** The stand-in's only node. */
  readonly endpoint: Endpoint = {
    address: "this server",
    probe: () => Promise.resolve("open"),
    open: (events) => {
      this.soon(() => {
        this.standIn = events
        events.opened()
        for (const body of this.early.splice(0)) events.message(body)
      })
      return { send: (body) => this.forward(body), close: () => this.soon(this.abandoned) }
    }
  }

  send(message: JsonMessage): void {
    this.write(utf8.encode(toJson(message)), true)
  }

  /** Sends one message, given as parts of its text. Large parts are not copied, because other clients share them. */
  sendParts(parts: ReadonlyArray<Uint8Array>): void {
    const isSmall = parts.reduce((sum, { length }) => sum + length, 0) <= copiedBytesMax
    if (isSmall) return this.write(Buffer.concat(parts), true)
    for (const [at, part] of parts.entries()) this.write(part, at === parts.length - 1)
  }

  /** A large message goes in fragments, so that the pings between them are answered while it is arriving. */
  private write(bytes: Uint8Array, isLast: boolean): void {
    for (let at = 0; at < bytes.length;) {
      const fragment = bytes.subarray(at, at + this.window.pieceBytes)
      at += fragment.length
      this.socket.write(fragment, isLast && at === bytes.length)
      const report = this.window.sent(fragment.length)
      if (report !== 0) this.socket.ping(report)
    }
  }

  /** Returns whether the pong was expected. */
  ponged(number: number): boolean {
    const isExpected = this.window.reported(number)
    if (isExpected) {
      this.probedAtMs = null
      this.session.heard()
    }
    this.heard()
    return isExpected
  }

  heard(): void {
    this.heardAtMs = this.clock.nowMs()
    for (const body of this.held.splice(0)) this.soon(() => this.session.receive(body))
  }

  private forward(body: Uint8Array): void {
    if (this.clock.nowMs() - this.heardAtMs < heardWithinMs) return this.soon(() => this.session.receive(body))
    if (this.held.push(body) > heldMax) this.held.shift()
    this.socket.ping(this.window.ask())
  }
}
