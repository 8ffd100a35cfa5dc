/**
 * The peer connections of one session. The Node library cannot restart ICE, so a route is repaired or improved by
 * negotiating another connection beside the old one. Only the side that dialled offers.
 */
import type { RtcRole } from "../../../browser/webrtc/Driver.ts"
import type { RefusalCause } from "../../../core/diagnosis/Diagnose.ts"
import type { KeyPair } from "../../../core/network/noise/KeyPair.ts"
import { type Best, Upgrades } from "../../../core/network/routes/Upgrades.ts"
import type { Signal } from "../../../protocol/Meeting.ts"
import { CandidateType } from "../../../protocol/Routes.ts"
import type { MeetingService } from "../../../services/network/Meeting.ts"
import { type ConnectionOwner, type Description, RtcConnection } from "./RtcConnection.ts"
import * as SessionKeys from "./SessionKeys.ts"

/** The maximum number of connections in a session. */
const connectionsMax = 4
/** How long a new connection is kept beside a better or equal one. A browser may still find it a direct route. */
const trialMs = 3_000

/** What the negotiations with one endpoint have shown. */
export interface Findings {
  readonly local: Set<CandidateType>
  remote: Set<CandidateType> | null
  failure: string | null
  /** Why the last handshake with it was refused, until a link comes up. */
  refusal?: RefusalCause | undefined
}

/** What all sessions of an endpoint share. */
export interface Dependencies extends Pick<ConnectionOwner, "driver" | "after" | "iceError" | "slackMs"> {
  readonly meeting: MeetingService
  readonly keyPair: KeyPair
  readonly randomBytes: (length: number) => Uint8Array
  readonly nowMs: () => number
  /** Returns whether another incoming negotiation may start. */
  readonly mayAnswer: () => boolean
}

export interface Session extends Pick<ConnectionOwner, "isLive" | "opened" | "received" | "ended"> {
  readonly role: RtcRole
  readonly remote: string
  /** The number of its first connection. */
  readonly number: number
  readonly findings: Findings
  readonly removed: (connection: RtcConnection) => void
}

const addTypes = (types: Set<CandidateType>, candidates: ReadonlyArray<string>): void => {
  for (const type of CandidateType.literals) if (candidates.some((one) => one.includes(` typ ${type}`))) types.add(type)
}

export class RtcConnections {
  /** Null until the peer's first signal has arrived. */
  keys: SessionKeys.SessionKeys | null = null
  /** The open connections, each with the time at which it opened. */
  readonly open = new Map<RtcConnection, number>()
  private pending: RtcConnection | null = null
  private newest: number
  private readonly upgrades: Upgrades
  private readonly owner: ConnectionOwner

  constructor(private readonly around: Dependencies, private readonly session: Session) {
    this.upgrades = new Upgrades(around.nowMs())
    this.owner = {
      driver: around.driver,
      after: around.after,
      slackMs: around.slackMs,
      iceError: around.iceError,
      isLive: () => session.isLive(),
      signal: (connection, description) => this.signal(connection, description),
      received: (connection, bytes, isReliable) => session.received(connection, bytes, isReliable),
      opened: (connection) => {
        this.pending = null
        this.open.set(connection, around.nowMs())
        session.findings.failure = null
        session.opened(connection)
      },
      ended: (connection, detail) => {
        if (!connection.isOpen) session.findings.failure = detail
        this.remove(connection)
        session.ended(connection, detail)
      }
    }
    this.newest = session.number
    this.pending = new RtcConnection(this.owner, session.role, session.number)
  }

  /** Whether the peer has sent a signal for this session. */
  get isAnswered(): boolean {
    return this.keys !== null
  }

  onSignal(signal: Signal): void {
    const { connection: number, sdp, session: { proof } } = signal
    if (number === this.session.number) this.agree(proof)
    else if (this.keys?.verify(number, sdp, proof) !== true) return
    if (this.session.role === "answer" && number > this.newest && this.around.mayAnswer()) this.begin(number)
    this.session.findings.remote ??= new Set()
    addTypes(this.session.findings.remote, signal.candidates)
    // Candidates that arrive late may still give an open connection a better route.
    for (const one of [this.pending, ...this.open.keys()]) if (one?.number === number) one.onSignal(signal)
  }

  repeatOffer(): void {
    if (this.session.role === "offer") this.pending?.signalSoon()
  }

  /** This node's network may have changed, so an offer's candidates may be useless. */
  moved(now: number): void {
    if (this.keys === null || this.session.role === "answer") return this.repeatOffer()
    if (this.pending !== null) this.remove(this.pending)
    this.upgrades.reset(now)
  }

  /** Closes the connections that are no longer needed, and negotiates another if one is. */
  review(isCutOff: boolean, now: number): void {
    if (this.keys === null || this.session.role === "answer") return
    const working = Array.from(this.open.keys()).filter(({ path }) => path.isUp && path.rttMs !== null)
    const kept = working.find(({ path }) => path.route === "direct") ?? working[0]
    for (const [connection, openedAt] of this.open) {
      if (kept !== undefined && connection !== kept && now - openedAt > trialMs) this.remove(connection)
    }
    const best = this.bestOf(kept)
    if (best === "final" && this.pending !== null) this.remove(this.pending)
    const isNegotiating = this.pending !== null ||
      Array.from(this.open.keys()).some(({ path }) => path.isUp && path.rttMs === null)
    if (this.upgrades.isDue(best, isNegotiating, isCutOff, now)) this.begin(this.newest + 1)
  }

  close(): void {
    for (const connection of [this.pending, ...this.open.keys()]) if (connection !== null) this.remove(connection)
  }

  private bestOf(kept: RtcConnection | undefined): Best {
    if (kept === undefined) return "none"
    const { local, remote } = this.session.findings
    const isHidden = [local, remote].some((types) => types?.size === 1 && types.has("relay"))
    return kept.path.route === "direct" || isHidden ? "final" : "turn"
  }

  private agree(key: Uint8Array): void {
    if (this.isAnswered) return
    const { keyPair, meeting, randomBytes } = this.around
    const { number, remote, role } = this.session
    const name = `${role === "offer" ? meeting.endpoint : remote} ${number}`
    this.keys = SessionKeys.agree(keyPair, key, [`${meeting.endpoint} ${name}`, `${remote} ${name}`], randomBytes)
  }

  private begin(number: number): void {
    if (this.pending !== null) this.remove(this.pending)
    const all = Array.from(this.open.keys())
    if (all.length >= connectionsMax) this.remove(all.find(({ path }) => !path.isUp) ?? all[0]!)
    this.newest = number
    this.pending = new RtcConnection(this.owner, this.session.role, number)
  }

  private remove(connection: RtcConnection): void {
    connection.close()
    if (this.pending === connection) this.pending = null
    if (this.open.delete(connection)) this.session.removed(connection)
  }

  private signal({ number: connection, role }: RtcConnection, { candidates, sdp }: Description): void {
    const { findings, isLive, number, remote } = this.session
    addTypes(findings.local, candidates)
    const proof = connection === number ? this.around.keyPair.publicKey : this.keys!.sign(connection, sdp)
    const body: Signal = { _tag: "signal", connection, role, sdp, candidates, session: { number, proof } }
    this.around.meeting.send(remote, body, isLive() ? "mesh" : "everywhere")
  }
}
