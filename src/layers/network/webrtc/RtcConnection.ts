/** One peer connection, from its first signal until it closes. Synchronous; owned by `RtcConnections`. */
import type { RtcCommand, RtcDriver, RtcEvent, RtcRole } from "../../../browser/webrtc/Driver.ts"
import { Carrier } from "../../../core/network/routes/Multipath.ts"
import { candidateLengthMax, candidatesMax, type Signal } from "../../../protocol/Meeting.ts"

/** How long a negotiation may go without progress. On a slow device, each description takes seconds. */
export const negotiateMs = 10_000
/** How long it may take in all: for the offer, for the answer, and to find a route. */
export const negotiateMsMax = 3 * negotiateMs
/** Candidates that are found within this time share one signal, because relays limit the rate of messages. */
const gatherMs = 15
/**
 * The offer is repeated at this interval until the connection opens, and each repetition is answered. After the first
 * answer only late candidates can be missing, so the interval doubles. It also does once a busy peer is more likely than
 * lost signals.
 */
const repeatMs = 1_000
const promptRepeats = 3

export type Description = Pick<Signal, "sdp" | "candidates">
export type IceErrorEvent = Extract<RtcEvent, { readonly _tag: "error" }>

export interface ConnectionOwner {
  readonly driver: RtcDriver
  /** How much longer than usual an answer may take (see `Patience`). */
  readonly slackMs: number
  /** Starts a timer, and returns a function that cancels it. */
  readonly after: (delayMs: number, run: () => void) => () => void
  /** Whether the peer is heard on the session now. Signals then need no meeting server, and cannot be lost. */
  readonly isLive: () => boolean
  readonly signal: (connection: RtcConnection, description: Description) => void
  readonly opened: (connection: RtcConnection) => void
  readonly received: (connection: RtcConnection, bytes: Uint8Array, isReliable: boolean) => void
  readonly iceError: (error: IceErrorEvent) => void
  /** The connection has ended, or its negotiation has run out of time. Not called after `close`. */
  readonly ended: (connection: RtcConnection, detail: string) => void
}

export class RtcConnection {
  readonly path: Carrier = new Carrier(
    "direct",
    null,
    (bytes, isReliable) => this.control({ _tag: isReliable ? "message" : "hint", bytes })
  )
  isOpen = false
  private readonly command: (command: RtcCommand) => void
  private readonly local = { sdp: "", candidates: [] as Array<string> }
  /** The peer's candidates; null until its description has arrived. */
  private remoteCandidates: Set<string> | null = null
  /** Why the connection cannot open. Signals are still sent, because they also start the session. */
  private failure: string | null = null
  private isClosed = false
  private isSignalDue = false
  private wasSentReliably = false
  private repeats = 0
  private repeatAfterMs = repeatMs
  private cancelSignal = (): void => {}
  private cancelDeadline = (): void => {}

  /** `number` comes from the side that offers. */
  constructor(private readonly owner: ConnectionOwner, readonly role: RtcRole, readonly number: number) {
    this.command = owner.driver(role, (event) => this.onEvent(event))
    this.restartDeadline()
  }

  control(command: RtcCommand): void {
    if (!this.isClosed && this.failure === null) this.command(command)
  }

  onSignal({ candidates, sdp }: Description): void {
    const known = this.remoteCandidates ?? new Set()
    if (sdp === "" && !this.isOpen) this.failure ??= "the peer cannot use WebRTC"
    if (this.remoteCandidates === null) {
      this.restartDeadline()
      this.control({ _tag: "description", sdp })
    }
    this.remoteCandidates = known
    for (const candidate of candidates) {
      if (known.has(candidate) || known.size >= candidatesMax) continue
      known.add(candidate)
      this.control({ _tag: "candidate", candidate })
    }
    if (this.role === "answer") this.signalSoon()
  }

  /** Closes immediately. */
  close(): void {
    if (this.isClosed) return
    this.isClosed = true
    this.cancelSignal()
    this.cancelDeadline()
    this.command({ _tag: "close" })
  }

  /** Sends this side's signal, unless the connection is open already. */
  signalSoon(): void {
    if (this.isSignalDue || this.isOpen || this.isClosed) return
    this.isSignalDue = true
    this.cancelSignal()
    this.cancelSignal = this.owner.after(gatherMs + this.owner.slackMs / 10, () => this.signal())
  }

  private restartDeadline(): void {
    if (this.isOpen) return
    this.cancelDeadline()
    this.cancelDeadline = this.owner.after(
      negotiateMs + 2 * this.owner.slackMs,
      () =>
        this.end(this.failure ?? (this.remoteCandidates === null ? "no answer to the offer" : "no route to the peer"))
    )
  }

  private end(detail: string): void {
    this.close()
    this.owner.ended(this, detail)
  }

  private onEvent(event: RtcEvent): void {
    if (this.isClosed || this.failure !== null) return
    switch (event._tag) {
      case "description":
        if (this.local.sdp === "") this.restartDeadline()
        this.local.sdp = event.sdp
        return this.signalSoon()
      case "candidate":
        if (this.local.candidates.length >= candidatesMax || event.candidate.length > candidateLengthMax) return
        this.local.candidates.push(event.candidate)
        return this.signalSoon()
      case "route":
        return this.path.setRelayed("here", event.isRelayed)
      case "error":
        return this.owner.iceError(event)
      case "open":
        return this.opened()
      case "message":
      case "hint":
        // A driver may report the first message before it reports that the channel is open.
        if (event._tag === "message") this.opened()
        return this.isOpen ? this.owner.received(this, event.bytes, event._tag === "message") : undefined
      case "closed":
        if (this.isOpen) return this.end(event.detail)
        this.failure = event.detail
        return this.signalSoon()
    }
  }

  private opened(): void {
    if (this.isOpen) return
    this.isOpen = true
    this.cancelSignal()
    this.cancelDeadline()
    this.owner.opened(this)
  }

  private signal(): void {
    this.isSignalDue = false
    if (this.local.sdp === "" && this.failure === null) return
    this.owner.signal(this, this.local)
    this.wasSentReliably = this.owner.isLive()
    if (this.role === "offer") this.repeatLater()
  }

  private repeatLater(): void {
    this.cancelSignal = this.owner.after(this.repeatAfterMs + this.owner.slackMs, () => this.repeat())
  }

  private repeat(): void {
    const isAnswered = this.remoteCandidates !== null
    if (isAnswered || ++this.repeats >= promptRepeats) this.repeatAfterMs *= 2
    if (isAnswered && this.wasSentReliably && this.owner.isLive()) this.repeatLater()
    else this.signal()
  }
}
