/**
 * Decides when a cluster without work may slow down. Times are monotonic milliseconds.
 *
 * A process that slows down looks dead to a peer that expects the full rate, so it takes three steps. Heartbeats
 * announce the first two.
 *
 * 1. *Idle*: the process has had no work for a while, and it hears all its peers.
 * 2. *Patient*: its peers are idle too. It promises not to suspect them, and not to start a Raft election.
 * 3. *Slow*: its peers are patient too. It sends few heartbeats, and its periodic tasks share one timer.
 *
 * Work, or a missed heartbeat, ends all three at once, and the next heartbeat ends the peers' patience. Timeouts then
 * count from that moment.
 */
import type { Heartbeat } from "../../protocol/Heartbeat.ts"
import type { PeerId } from "../../protocol/Ids.ts"

export type IdleStep = NonNullable<Heartbeat["idle"]>

export const slowEveryMs = 250
export const slowBeatEveryMs = 1_000
const idleAfterMs = 2_000
/** A heartbeat that is this late is missed. */
const lateMs = 200

export class Idleness {
  /** The step that this process last announced, unless it has been withdrawn since. */
  step: IdleStep | undefined
  private readonly peers = new Map<PeerId, { readonly step: IdleStep | undefined; readonly heardAtMs: number }>()

  constructor(private workedAtMs: number, private readonly beatEveryMs: number) {}

  get isSlow(): boolean {
    if (this.step !== "patient") return false
    for (const { step } of this.peers.values()) if (step !== "patient") return false
    return true
  }

  worked(nowMs: number): void {
    this.workedAtMs = nowMs
    this.step = undefined
  }

  heard(peer: PeerId, step: IdleStep | undefined, nowMs: number): void {
    if (!this.peers.has(peer)) return
    this.peers.set(peer, { step, heardAtMs: nowMs })
    if (step === undefined && this.step === "patient") this.step = "idle"
  }

  linked(peer: PeerId, isUp: boolean, nowMs: number): void {
    if (isUp) this.peers.set(peer, { step: undefined, heardAtMs: nowMs })
    else this.peers.delete(peer)
    this.worked(nowMs)
  }

  /** Whether this process has no work and misses no peer. If not, it withdraws its step. Call it every `slowEveryMs`. */
  look(nowMs: number): boolean {
    const isMissing = [...this.peers.values()].some(({ heardAtMs }) => nowMs - heardAtMs >= this.beatEveryMs + lateMs)
    const isIdle = !isMissing && nowMs - this.workedAtMs >= idleAfterMs
    if (!isIdle) this.step = undefined
    return isIdle
  }

  /** Returns the step to announce in the next heartbeats. */
  announce(nowMs: number): IdleStep | undefined {
    if (!this.look(nowMs)) return undefined
    this.step = [...this.peers.values()].every(({ step }) => step !== undefined) ? "patient" : "idle"
    return this.step
  }
}
