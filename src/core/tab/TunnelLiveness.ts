/**
 * Watches one end of a link between a light client and a replica. Any message is a sign of life. Silence only prompts a
 * probe, and the peer is suspected if that goes unanswered. Times are monotonic, in milliseconds.
 */
import * as Path from "../election/health/Path.ts"
import * as Timeouts from "../election/health/Timeouts.ts"

/** What the peer is to this tab. A `standby` is a light client whose spare this tab is. */
export type Duty = "server" | "spare" | "client" | "standby"

export interface Settings {
  readonly suspectAfterMs: number
  readonly abandonAfterMs: number
}

/** The silence before a probe. A page's ping comes every second, and a replica lets the light client probe first. */
const quietMs: Readonly<Record<Duty, number>> = { server: 1_200, client: 1_500, spare: 4_000, standby: 5_000 }
/** The share of `suspectAfterMs` after which a view or an answer is late. */
const lateShare = 0.8
/** This many messages without a gap are a stream, which is expected to continue. */
const streamLength = 10
/** Suspecting a client marks its player away, whereas changing replica costs only a snapshot. */
const clientPatience = 4
/** Each false suspicion doubles the timeout, for a while. */
const backoff = { factorMax: 8, keptMs: 120_000 }
/** The share of `abandonAfterMs` after which the link is given up. Nobody replaces the replicas before that. */
const abandonShare = { replica: 0.3, light: 0.5 }
/** A check that is this late shows that this tab was stalled, and may have unread messages. */
const stalledMs = 100

/** How long a light client on a short path takes at most to give up a replica that has died. */
export const givenUpWithinMs = ({ abandonAfterMs, suspectAfterMs }: Settings): number =>
  quietMs.server + 3 * suspectAfterMs + abandonShare.replica * abandonAfterMs

export class Liveness {
  isSuspect = false
  private readonly path: Path.Path
  private probedAtMs: number | null = null
  private awaitedSinceMs: number | null = null
  private streak = 0
  private factor = 1
  private mistakenAtMs = -Infinity
  private wasStalled = false

  constructor(private readonly settings: Settings, public duty: Duty, allowanceMs: number, private heardAtMs: number) {
    this.path = Path.make(allowanceMs)
  }

  /** When to call `check`. */
  get dueAtMs(): number {
    const { awaitedSinceMs, duty, heardAtMs, lateMs, probedAtMs } = this
    if (probedAtMs !== null) return probedAtMs + (this.isSuspect ? this.abandonMs : this.timeoutMs)
    if (duty === "server" && this.streak >= streamLength) return heardAtMs + lateMs
    return Math.min(heardAtMs + Math.max(quietMs[duty], lateMs), (awaitedSinceMs ?? Infinity) + lateMs)
  }

  heard(nowMs: number): void {
    if (this.isSuspect) {
      this.factor = Math.min(2 * this.factor, backoff.factorMax)
      this.mistakenAtMs = nowMs
    } else if (nowMs - this.mistakenAtMs > backoff.keptMs) this.factor = 1
    this.streak = nowMs - this.heardAtMs < this.lateMs ? this.streak + 1 : 0
    this.heardAtMs = nowMs
    this.probedAtMs = this.awaitedSinceMs = null
    this.isSuspect = this.wasStalled = false
  }

  /** Measures the round trip. Call it before `heard`. */
  answered(nowMs: number): void {
    if (this.probedAtMs !== null && !this.isSuspect && !this.wasStalled) Path.sample(this.path, nowMs - this.probedAtMs)
  }

  /** The peer should be heard soon. */
  expect(nowMs: number): void {
    this.awaitedSinceMs ??= nowMs
  }

  check(nowMs: number): "probe" | "suspect" | "abandon" | null {
    const overdueMs = nowMs - this.dueAtMs
    if (overdueMs < 0) return null
    // Only one stall is excused, or a tab whose timers are always late would never suspect anybody.
    if (this.probedAtMs === null || (overdueMs > stalledMs && !this.wasStalled)) {
      this.wasStalled = this.probedAtMs !== null
      this.probedAtMs = nowMs
      return "probe"
    }
    if (this.isSuspect) return "abandon"
    this.isSuspect = true
    return "suspect"
  }

  private get isOfReplica(): boolean {
    return this.duty === "server" || this.duty === "spare"
  }

  private get lateMs(): number {
    return lateShare * this.settings.suspectAfterMs + Path.allowanceMs(this.path)
  }

  private get timeoutMs(): number {
    const usualMs = Timeouts.of(this.settings, "suspectAfterMs", Path.allowanceMs(this.path))
    return usualMs * Math.max(this.factor, this.isOfReplica ? 1 : clientPatience)
  }

  private get abandonMs(): number {
    return this.timeoutMs + this.settings.abandonAfterMs * abandonShare[this.isOfReplica ? "replica" : "light"]
  }
}
