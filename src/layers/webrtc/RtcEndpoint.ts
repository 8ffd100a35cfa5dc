/**
 * Dials and accepts WebRTC connections, with signalling through the `Meeting`.
 *
 * Peers have no IP address to hold a quota against. Instead, only a node with the invitation can send a signal at all,
 * each endpoint has a quota of negotiations, and all endpoints share a limit and a rate.
 */
import { Effect, FiberId } from "effect"
import { SourceBuckets } from "../../core/admission/SourceBuckets.ts"
import { TokenBucket } from "../../core/admission/TokenBucket.ts"
import { WaitingRoom } from "../../core/admission/WaitingRoom.ts"
import type { MeetingBody, Signal } from "../../protocol/Meeting.ts"
import { membersMax } from "../../protocol/Reign.ts"
import { Meeting, type MeetingService } from "../../services/Meeting.ts"
import { runner } from "../../services/Organs.ts"
import type { Progress, RtcDriver, RtcRole } from "../../webrtc/Driver.ts"
import * as Endpoints from "./Endpoints.ts"
import { type ConnectionOwner, negotiateMs, RtcConnection } from "./RtcConnection.ts"
import type { RtcStream } from "./RtcStream.ts"

/** Limits on incoming negotiations. A new one evicts the oldest. */
export const offerLimits = { each: 2, all: membersMax, perSecond: 16, burst: 2 * membersMax }
/** The rate limit on dials to one endpoint, since each costs a peer connection and several messages to every relay. */
export const dialLimits = { perSecond: 0.2, burst: 6 }
/** How long an endpoint counts as present after its last message. */
const heardMs = 15_000
/** How long a stopping node waits for its last messages to arrive. */
const leaveMs = 250

interface Remote {
  heardAtMs: number
  /** The number of its newest offer. Repetitions of older ones must not open new connections. */
  offered: number
  /** Whether its tab has closed since it was last heard. */
  hasLeft: boolean
  hasFailed: boolean
}

interface Dial {
  readonly connected: (stream: RtcStream) => void
  readonly failed: (detail: string) => void
}

const keyOf = (role: RtcRole, remote: string, number: number): string => `${role} ${remote} ${number}`

const unreachable = (detail: string): string =>
  `Found a player at the relay, but cannot connect over WebRTC: ${detail}. Retrying. `
  + "Players on different networks need a STUN server (--stun), and UDP must not be blocked."

interface Context {
  readonly nowMs: () => number
  readonly warn: (message: string) => void
  /** Called when `progress` may have changed. */
  readonly changed: () => void
}

class RtcEndpoint implements ConnectionOwner {
  accept: ((stream: RtcStream) => void) | null = null
  /** Each latch opens when its connection has nothing more to send. */
  readonly unfinished = new Map<RtcConnection, Effect.Latch>()
  private readonly remotes = new Endpoints.Table<Remote>(() => ({
    heardAtMs: -Infinity,
    offered: 0,
    hasLeft: false,
    hasFailed: false
  }))
  private readonly connections = new Map<string, RtcConnection>()
  /** The connections that are being negotiated: outgoing and incoming. */
  private readonly dials = new Map<RtcConnection, Dial>()
  private readonly offers = new Set<RtcConnection>()
  private readonly waiting = new WaitingRoom<RtcConnection>({
    each: offerLimits.each,
    strangers: offerLimits.all,
    here: 0
  })
  private readonly rate: TokenBucket
  private readonly redials = new SourceBuckets(dialLimits.perSecond, dialLimits.burst)
  private dialled = 0

  constructor(
    readonly driver: RtcDriver,
    readonly meeting: MeetingService,
    readonly after: ConnectionOwner["after"],
    private readonly context: Context
  ) {
    this.rate = new TokenBucket(offerLimits.perSecond, offerLimits.burst, context.nowMs())
  }

  progress(): Progress {
    const nowMs = this.context.nowMs()
    const heard = this.remotes.values().filter(({ hasLeft, heardAtMs }) => !hasLeft && nowMs - heardAtMs < heardMs)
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
      ? "the peer is already dialling this node"
      : this.dials.size >= membersMax
      ? "too many connections are being negotiated"
      : this.redials.take(to, 1, this.context.nowMs())
      ? null
      : "dialled too often"
    if (refusal !== null) return this.after(0, () => failed(refusal))
    const connection = this.begin("offer", to, ++this.dialled)
    this.dials.set(connection, { connected, failed })
    this.context.changed()
    return () => this.dials.has(connection) ? this.cancel(connection) : undefined
  }

  onMessage(from: string, body: MeetingBody): void {
    const remote = Object.assign(this.remotes.get(from), { heardAtMs: this.context.nowMs(), hasLeft: false })
    if (body._tag === "signal") this.onSignal(from, remote, body)
    this.context.changed()
  }

  repeatOffers(): void {
    for (const connection of this.dials.keys()) connection.signalSoon()
  }

  cancelAll(): void {
    for (const connection of this.connections.values()) this.cancel(connection)
  }

  opened(connection: RtcConnection, stream: RtcStream): void {
    const take = this.settle(connection)?.connected ?? this.accept
    this.remotes.get(connection.remote).hasFailed = false
    this.unfinished.set(connection, Effect.unsafeMakeLatch(false))
    this.context.changed()
    if (take === null) stream.destroy()
    else take(stream)
  }

  failed(connection: RtcConnection, detail: string): void {
    const isWanted = this.dials.has(connection) || this.offers.has(connection)
    const dial = this.settle(connection)
    const remote = this.remotes.get(connection.remote)
    // A peer that has not been heard during the attempt is gone, rather than unreachable.
    const isPresent = this.context.nowMs() - remote.heardAtMs < negotiateMs
    if (isWanted && isPresent && !this.meeting.isNeighbour(connection.remote)) {
      if (!remote.hasFailed) this.context.warn(unreachable(detail))
      remote.hasFailed = true
    }
    this.context.changed()
    dial?.failed(detail)
  }

  leaving({ remote }: RtcConnection): void {
    this.remotes.get(remote).hasLeft = true
    this.context.changed()
  }

  finished(connection: RtcConnection): void {
    this.unfinished.get(connection)?.unsafeOpen()
    this.unfinished.delete(connection)
  }

  closed({ number, remote, role }: RtcConnection): void {
    this.connections.delete(keyOf(role, remote, number))
  }

  private onSignal(from: string, remote: Remote, signal: Signal): void {
    const known = this.connections.get(keyOf(signal.role === "offer" ? "answer" : "offer", from, signal.connection))
    if (known !== undefined) return known.onSignal(signal)
    if (this.accept === null || signal.role !== "offer" || signal.connection <= remote.offered) return
    if (!this.rate.take(1, this.context.nowMs())) return
    remote.offered = signal.connection
    const connection = this.begin("answer", from, signal.connection)
    this.offers.add(connection)
    connection.onSignal(signal)
    const oldest = this.waiting.enter(connection, { name: from, isHere: false })
    if (oldest !== null) this.cancel(oldest)
  }

  private begin(role: RtcRole, remote: string, number: number): RtcConnection {
    const connection = new RtcConnection(this, role, remote, number)
    this.connections.set(keyOf(role, remote, number), connection)
    return connection
  }

  /** Ends a negotiation, and returns its dial if it has one. */
  private settle(connection: RtcConnection): Dial | undefined {
    const dial = this.dials.get(connection)
    this.dials.delete(connection)
    this.offers.delete(connection)
    this.waiting.leave(connection, { name: connection.remote, isHere: false })
    return dial
  }

  /** Closes a connection without blaming the peer. */
  private cancel(connection: RtcConnection): void {
    this.settle(connection)
    connection.close("cancelled")
  }
}

/** Creates an endpoint, whose connections close with the scope. */
export const make = Effect.fnUntraced(function*(driver: RtcDriver, onProgress?: (progress: Progress) => void) {
  const meeting = yield* Meeting
  const clock = yield* Effect.clock
  const run = yield* runner("WebRTC connections")
  let reported = ""

  const after: ConnectionOwner["after"] = (delayMs, act) => {
    let isCancelled = false
    const timer = run(Effect.delay(Effect.sync(() => isCancelled || act()), delayMs))
    return () => {
      isCancelled = true
      timer.unsafeInterruptAsFork(FiberId.none)
    }
  }
  const changed = (): void => {
    if (onProgress === undefined) return
    const progress = endpoint.progress()
    const text = JSON.stringify(progress)
    if (text !== reported) onProgress(progress)
    reported = text
  }
  const endpoint: RtcEndpoint = new RtcEndpoint(driver, meeting, after, {
    nowMs: () => Number(clock.unsafeCurrentTimeNanos()) / 1e6,
    warn: (message) => void run(Effect.logWarning(message)),
    changed
  })
  meeting.listen({
    message: (from, body) => endpoint.onMessage(from, body),
    relay: (_status, isBack) => {
      if (isBack) endpoint.repeatOffers()
      changed()
    }
  })
  if (onProgress !== undefined) run(Effect.forever(Effect.zipRight(Effect.sync(changed), Effect.sleep(1_000))))

  yield* Effect.addFinalizer(() =>
    Effect.gen(function*() {
      endpoint.accept = null
      const delivered = Effect.forEach(Array.from(endpoint.unfinished.values()), (latch) => latch.await)
      yield* Effect.timeoutOption(Effect.interruptible(delivered), leaveMs)
      endpoint.cancelAll()
    })
  )
  return {
    dial: endpoint.dial,
    listen: (take: (stream: RtcStream) => void): void => {
      endpoint.accept = take
    }
  }
})
