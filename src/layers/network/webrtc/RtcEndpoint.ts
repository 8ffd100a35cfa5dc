/**
 * Dials and accepts sessions, with signalling through the `Meeting`.
 *
 * Peers have no IP address to hold a quota against. Instead, only a node with the invitation can send a signal at all,
 * each endpoint has a quota of negotiations, and all endpoints share a limit and a rate.
 */
import { Effect, FiberId } from "effect"
import type { Progress, RtcDriver, RtcRole } from "../../../browser/webrtc/Driver.ts"
import { SourceBuckets } from "../../../core/network/admission/SourceBuckets.ts"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"
import { WaitingRoom } from "../../../core/network/admission/WaitingRoom.ts"
import { keyBytes, type KeyPair, keyPairOf } from "../../../core/network/noise/KeyPair.ts"
import type { MeetingBody, Signal } from "../../../protocol/Meeting.ts"
import { membersMax } from "../../../protocol/Reign.ts"
import type { IceError } from "../../../protocol/Routes.ts"
import { Meeting, type MeetingService } from "../../../services/network/Meeting.ts"
import { SecureRandom } from "../../../services/network/SecureRandom.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { Detours } from "./Detours.ts"
import * as Endpoints from "./Endpoints.ts"
import { isRollCall } from "./RollCall.ts"
import { negotiateMs } from "./RtcConnection.ts"
import type { Findings } from "./RtcConnections.ts"
import { RtcSession, type SessionOwner } from "./RtcSession.ts"
import type { RtcStream } from "./RtcStream.ts"

/** Limits on incoming negotiations. A new one evicts the oldest. */
export const offerLimits = { each: 2, all: membersMax, perSecond: 16, burst: 2 * membersMax }
/** The rate limit on dials to one endpoint, since each costs a peer connection and several messages to every relay. */
export const dialLimits = { perSecond: 0.2, burst: 6 }
/** How long an endpoint counts as present after its last message. */
const heardMs = 15_000
/** How long a stopping node waits for its last messages to arrive. */
const leaveMs = 250
/** The interval at which sessions check their routes, and the one while all are calm. */
const reviewEveryMs = { usual: 100, calm: 500 }
/** The interval at which the relays are checked while a peer is cut off. */
const checkEveryMs = 1_000
const iceErrorsMax = 32
const beingDialled = "the peer is already dialling this node"

export interface Remote extends Findings {
  readonly endpoint: string
  heardAtMs: number
  /** The number of its newest session. Repetitions of older offers must not open new ones. */
  offered: number
  /** Whether its tab has closed since it was last heard. */
  hasLeft: boolean
  hasFailed: boolean
}

interface Dial {
  readonly connected: (stream: RtcStream) => void
  readonly failed: (detail: string) => void
}

interface Context {
  /** Called when `progress` may have changed. */
  readonly changed: () => void
}

export class RtcEndpoint implements SessionOwner {
  accept: ((stream: RtcStream) => void) | null = null
  /** Each latch opens when its session has nothing more to send. */
  readonly unfinished = new Map<RtcSession, Effect.Latch>()
  readonly sessionOf = new WeakMap<RtcStream, RtcSession>()
  readonly iceErrors = new Map<string, IceError>()
  readonly keyPair: KeyPair
  readonly detours: Detours
  readonly remotes = new Endpoints.Table<Remote>((endpoint) => ({
    endpoint,
    heardAtMs: -Infinity,
    offered: 0,
    hasLeft: false,
    hasFailed: false,
    local: new Set(),
    remote: null,
    failure: null
  }))
  /** The sessions with each endpoint, oldest first. */
  private readonly sessions = new Map<string, ReadonlyArray<RtcSession>>()
  /** The sessions that are being negotiated: outgoing and incoming. */
  private readonly dials = new Map<RtcSession, Dial>()
  private readonly offers = new Set<RtcSession>()
  private readonly waiting = new WaitingRoom<RtcSession>({
    each: offerLimits.each,
    strangers: offerLimits.all,
    here: 0
  })
  private readonly rate: TokenBucket
  private readonly redials = new SourceBuckets(dialLimits.perSecond, dialLimits.burst)
  private dialled = 0
  private nextReview = { isCalm: true, cancel: (): void => {} }
  private checkedAtMs = -Infinity

  constructor(
    readonly driver: RtcDriver,
    readonly meeting: MeetingService,
    readonly after: SessionOwner["after"],
    readonly nowMs: () => number,
    readonly randomBytes: (length: number) => Uint8Array,
    readonly slackMs: number,
    private readonly context: Context
  ) {
    this.rate = new TokenBucket(offerLimits.perSecond, offerLimits.burst, nowMs())
    this.keyPair = keyPairOf(randomBytes(keyBytes))
    this.detours = new Detours({
      meeting,
      nowMs,
      remotes: () => this.sessions.keys(),
      directTo: (endpoint) => this.sessions.get(endpoint)?.findLast(({ direct }) => direct !== undefined)?.direct,
      deliver: this.deliver
    })
  }

  readonly isHeard = ({ endpoint, hasLeft, heardAtMs }: Remote): boolean =>
    !hasLeft && this.nowMs() - heardAtMs < heardMs + this.meeting.presence.slackMs(endpoint)

  progress(): Progress {
    const heard = this.remotes.values().filter(this.isHeard)
    return {
      relays: this.meeting.relays(),
      heard: heard.length,
      connecting: this.dials.size + this.offers.size,
      failed: heard.filter(({ hasFailed }) => hasFailed).length
    }
  }

  /** Calls either `connected` or `failed`, once. Returns a function that cancels the attempt. */
  readonly dial = (to: string, connected: Dial["connected"], failed: Dial["failed"]): () => void => {
    const refusal = this.remotes.get(to).hasLeft
      ? "the tab was closed"
      : Array.from(this.offers).some(({ remote }) => remote === to)
      ? beingDialled
      : this.dials.size >= membersMax
      ? "too many connections are being negotiated"
      : this.redials.take(to, 1, this.nowMs())
      ? null
      : "dialled too often"
    if (refusal !== null) return this.after(0, () => failed(refusal))
    const session = this.begin("offer", to, ++this.dialled)
    this.dials.set(session, { connected, failed })
    this.context.changed()
    return () => this.dials.has(session) ? this.cancel(session) : undefined
  }

  onMessage(from: string, body: MeetingBody): void {
    if (isRollCall(body)) return
    const remote = Object.assign(this.remotes.get(from), { heardAtMs: this.nowMs(), hasLeft: false })
    if (body._tag === "signal") this.onSignal(from, remote, body)
    // A peer announces itself as soon as it is back at a relay.
    else for (const session of this.sessions.get(from) ?? []) if (session.isCutOff) session.connections.repeatOffer()
    this.context.changed()
  }

  /** Hands a packet from a detour to the session that can decrypt it. */
  readonly deliver = (from: string, through: string, sealed: Uint8Array): void =>
    void this.sessions.get(from)?.findLast((session) => session.receiveSealed(through, sealed))

  /** A relay has connected, possibly because this node is on another network now. */
  onRelayBack(): void {
    for (const session of this.all()) {
      if (session.isHealing) session.connections.moved(this.nowMs())
      else session.connections.repeatOffer()
    }
  }

  hurry(): void {
    if (this.nextReview.isCalm) this.reviewAfter(0)
  }

  private reviewAfter(ms: number): void {
    this.nextReview.cancel()
    const cancel = this.after(ms + this.slackMs / 10, () => {
      this.nextReview = { isCalm: false, cancel: () => {} }
      this.review()
      this.reviewAfter(reviewEveryMs[this.all().every(({ isCalm }) => isCalm) ? "calm" : "usual"])
    })
    this.nextReview = { isCalm: ms === reviewEveryMs.calm, cancel }
  }

  review(): void {
    const all = this.all()
    for (const session of all) session.review()
    if (this.nowMs() - this.checkedAtMs < checkEveryMs || !all.some(({ isCutOff }) => isCutOff)) return
    this.checkedAtMs = this.nowMs()
    this.meeting.check()
  }

  cancelAll(): void {
    for (const session of this.all()) this.cancel(session)
  }

  readonly mayAnswer = (): boolean => this.rate.take(1, this.nowMs())

  readonly iceError = ({ code, detail, url }: IceError): void => {
    if (this.iceErrors.size < iceErrorsMax || this.iceErrors.has(url)) this.iceErrors.set(url, { url, code, detail })
  }

  opened(session: RtcSession, stream: RtcStream): void {
    const take = this.settle(session)?.connected ?? this.accept
    this.remotes.get(session.remote).hasFailed = false
    this.unfinished.set(session, Effect.unsafeMakeLatch(false))
    this.sessionOf.set(stream, session)
    this.context.changed()
    if (take === null) stream.destroy()
    else take(stream)
  }

  failed(session: RtcSession, detail: string): void {
    const isWanted = this.dials.has(session) || this.offers.has(session)
    const dial = this.settle(session)
    const remote = this.remotes.get(session.remote)
    // A peer that has not been heard during the attempt is gone, rather than unreachable.
    const isPresent = this.nowMs() - remote.heardAtMs < negotiateMs
    if (isWanted && isPresent && !this.meeting.isNeighbour(session.remote)) remote.hasFailed = true
    this.context.changed()
    dial?.failed(detail)
  }

  leaving({ remote }: RtcSession): void {
    this.remotes.get(remote).hasLeft = true
    // The sessions that it forwarded for must move before the election starts.
    this.after(0, () => this.review())
    this.context.changed()
  }

  finished(session: RtcSession): void {
    this.unfinished.get(session)?.unsafeOpen()
    this.unfinished.delete(session)
  }

  closed(session: RtcSession): void {
    const others = this.sessions.get(session.remote)!.filter((one) => one !== session)
    if (others.length === 0) this.sessions.delete(session.remote)
    else this.sessions.set(session.remote, others)
  }

  private all(): ReadonlyArray<RtcSession> {
    return Array.from(this.sessions.values()).flat()
  }

  private onSignal(from: string, remote: Remote, signal: Signal): void {
    const { number } = signal.session
    const known = this.sessions.get(from)?.find((one) => one.role !== signal.role && one.number === number)
    if (known !== undefined) return known.connections.onSignal(signal)
    if (this.accept === null || signal.role !== "offer" || signal.connection !== number) return
    if (number <= remote.offered || !this.mayAnswer()) return
    remote.offered = number
    // When two offers cross, the one from the lower endpoint stands.
    const crossed = this.sessions.get(from)?.find((one) => this.dials.has(one) && !one.connections.isAnswered)
    if (crossed !== undefined && this.meeting.endpoint < from) return
    const session = this.begin("answer", from, number)
    this.offers.add(session)
    session.connections.onSignal(signal)
    const oldest = this.waiting.enter(session, { name: from, isHere: false })
    if (oldest !== null) this.cancel(oldest)
    if (crossed !== undefined) this.cancel(crossed)?.failed(beingDialled)
  }

  private begin(role: RtcRole, remote: string, number: number): RtcSession {
    const session = new RtcSession(this, role, remote, number, this.remotes.get(remote))
    this.sessions.set(remote, [...this.sessions.get(remote) ?? [], session])
    this.hurry()
    return session
  }

  /** Ends a negotiation, and returns its dial if it has one. */
  private settle(session: RtcSession): Dial | undefined {
    const dial = this.dials.get(session)
    this.dials.delete(session)
    this.offers.delete(session)
    this.waiting.leave(session, { name: session.remote, isHere: false })
    return dial
  }

  /** Closes a session without blaming the peer, and returns its dial if it has one. */
  private cancel(session: RtcSession): Dial | undefined {
    const dial = this.settle(session)
    session.close("cancelled")
    return dial
  }
}

/** Creates an endpoint, whose sessions close with the scope. `changed` is called when its progress may have changed. */
export const make = Effect.fnUntraced(
  function*(driver: RtcDriver, changed: () => void = () => {}, slackMs: number = 0) {
    const meeting = yield* Meeting
    const run = yield* runner("WebRTC connections")

    const after: SessionOwner["after"] = (delayMs, act) => {
      let isCancelled = false
      const timer = run(Effect.delay(Effect.sync(() => isCancelled || act()), delayMs))
      return () => {
        isCancelled = true
        timer.unsafeInterruptAsFork(FiberId.none)
      }
    }
    const nowMs = yield* Monotonic.reader
    const endpoint = new RtcEndpoint(driver, meeting, after, nowMs, yield* SecureRandom, slackMs, { changed })
    meeting.listen({
      message: (from, body) => endpoint.onMessage(from, body),
      frame: endpoint.deliver,
      framesReady: () => endpoint.review(),
      lastWords: () => endpoint.review(),
      relay: (_status, isBack) => {
        if (isBack) endpoint.onRelayBack()
        changed()
      }
    })

    yield* Effect.addFinalizer(() =>
      Effect.gen(function*() {
        endpoint.accept = null
        const delivered = Effect.forEach(Array.from(endpoint.unfinished.values()), (latch) => latch.await)
        yield* Effect.timeoutOption(Effect.interruptible(delivered), leaveMs)
        endpoint.cancelAll()
      })
    )
    return {
      endpoint,
      dial: endpoint.dial,
      listen: (take: (stream: RtcStream) => void): void => {
        endpoint.accept = take
      }
    }
  }
)
