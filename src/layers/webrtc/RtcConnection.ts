/** One peer connection, from its first signal until it closes. Synchronous; owned by `RtcEndpoint`. */
import { joined } from "../../protocol/Bytes.ts"
import { candidateLengthMax, candidatesMax, type Signal } from "../../protocol/Meeting.ts"
import type { MeetingService, Neighbour } from "../../services/Meeting.ts"
import { Kind, type RtcCommand, type RtcDriver, type RtcEvent, type RtcRole } from "../../webrtc/Driver.ts"
import { RtcStream } from "./RtcStream.ts"

/** How long a negotiation may take. */
export const negotiateMs = 10_000
/** Candidates that are found within this time share one signal, because relays limit the rate of messages. */
const gatherMs = 15
/** The offer is repeated at this interval until the connection opens. Each repetition is answered. */
const repeatMs = 1_000
/** How long a connection outlives its stream, since closing it discards the data that is still in flight. */
const lingerMs = 500

export interface ConnectionOwner {
  readonly driver: RtcDriver
  readonly meeting: MeetingService
  /** Starts a timer, and returns a function that cancels it. */
  readonly after: (delayMs: number, run: () => void) => () => void
  readonly opened: (connection: RtcConnection, stream: RtcStream) => void
  readonly failed: (connection: RtcConnection, detail: string) => void
  /** The peer's tab is closing. */
  readonly leaving: (connection: RtcConnection) => void
  /** Nothing more needs to be sent. Called at least once. */
  readonly finished: (connection: RtcConnection) => void
  readonly closed: (connection: RtcConnection) => void
}

export class RtcConnection {
  private readonly control: (command: RtcCommand) => void
  private readonly local = { sdp: null as string | null, candidates: [] as Array<string> }
  /** The peer's candidates; null until its description has arrived. */
  private remoteCandidates: Set<string> | null = null
  private open: { readonly stream: RtcStream; readonly neighbour: Neighbour } | null = null
  private isClosed = false
  private isSignalDue = false
  private cancelSignal = (): void => {}
  private cancelDeadline: () => void

  /** `number` comes from the side that offers. */
  constructor(
    private readonly owner: ConnectionOwner,
    readonly role: RtcRole,
    readonly remote: string,
    readonly number: number
  ) {
    this.control = owner.driver(role, (event) => this.onEvent(event))
    this.cancelDeadline = owner.after(
      negotiateMs,
      () => this.close(this.remoteCandidates === null ? "no answer to the offer" : "no route to the peer")
    )
  }

  onSignal({ candidates, sdp }: Signal): void {
    const known = this.remoteCandidates ?? new Set()
    if (this.remoteCandidates === null) this.control({ _tag: "description", sdp })
    this.remoteCandidates = known
    for (const candidate of candidates) {
      if (known.has(candidate) || known.size >= candidatesMax) continue
      known.add(candidate)
      this.control({ _tag: "candidate", candidate })
    }
    if (this.role === "answer") this.signalSoon()
  }

  /** Closes immediately. */
  close(detail: string): void {
    if (this.isClosed) return
    this.isClosed = true
    this.cancelSignal()
    this.cancelDeadline()
    this.control({ _tag: "close" })
    this.owner.finished(this)
    this.owner.closed(this)
    if (this.open === null) this.owner.failed(this, detail)
    else this.open.stream.onEnded("reset", detail)
  }

  private onEvent(event: RtcEvent): void {
    if (this.isClosed) return
    switch (event._tag) {
      case "description":
        this.local.sdp = event.sdp
        return this.signalSoon()
      case "candidate":
        if (this.local.candidates.length >= candidatesMax || event.candidate.length > candidateLengthMax) return
        this.local.candidates.push(event.candidate)
        return this.signalSoon()
      case "open":
        return void this.opened()
      case "message":
        return this.onMessage(event.bytes)
      case "hint":
        return this.open?.stream.onHint(event.bytes)
      case "closed":
        return this.close(event.detail)
    }
  }

  private onMessage(bytes: Uint8Array): void {
    // A driver may report the first message before it reports that the channel is open.
    const { neighbour, stream } = this.opened()
    const [kind] = bytes
    if (kind === Kind.meeting) return neighbour.receive(bytes.subarray(1))
    if (kind === Kind.goodbye) this.owner.leaving(this)
    stream.onMessage(bytes)
    if (kind === Kind.end || kind === Kind.reset || kind === Kind.goodbye) this.owner.finished(this)
  }

  private opened(): NonNullable<RtcConnection["open"]> {
    if (this.open !== null) return this.open
    this.cancelSignal()
    this.cancelDeadline()
    const control = (command: RtcCommand): void => this.isClosed ? undefined : this.control(command)
    const neighbour = this.owner.meeting.addNeighbour(
      this.remote,
      (bytes) => control({ _tag: "message", bytes: joined([Uint8Array.of(Kind.meeting), bytes]) })
    )
    const closing = (): void => {
      neighbour.remove()
      if (!this.isClosed) this.cancelDeadline = this.owner.after(lingerMs, () => this.close("closed"))
    }
    const stream = new RtcStream({ control, closing })
    this.open = { stream, neighbour }
    this.owner.opened(this, stream)
    return this.open
  }

  /** Sends this side's signal, unless the connection is open already. */
  signalSoon(): void {
    if (this.isSignalDue || this.open !== null) return
    this.isSignalDue = true
    this.cancelSignal()
    this.cancelSignal = this.owner.after(gatherMs, () => this.signal())
  }

  private signal(): void {
    this.isSignalDue = false
    const { local: { candidates, sdp }, number, owner, remote, role } = this
    if (sdp === null) return
    owner.meeting.send(remote, { _tag: "signal", connection: number, role, sdp, candidates })
    if (role === "offer") this.cancelSignal = owner.after(repeatMs, () => this.signal())
  }
}
