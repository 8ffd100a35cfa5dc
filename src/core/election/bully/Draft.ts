/** A step under construction: the next state and its outputs. */
import type { BullyMessage } from "../../../protocol/Bully.ts"
import type { Epoch, PeerId } from "../../../protocol/Ids.ts"
import * as Reigns from "../../../protocol/Reign.ts"
import * as Timeouts from "../health/Timeouts.ts"
import type { Grounds, Moment, Options, Output, PeerState, Phase, State } from "./State.ts"
import { livePeers, reigns } from "./State.ts"

export class Draft {
  readonly outputs: Array<Output> = []

  constructor(public state: State, readonly moment: Moment) {}

  set(change: Partial<State>): void {
    this.state = { ...this.state, ...change }
  }

  peer(id: PeerId, change: Partial<PeerState>): void {
    const before = this.state.peers.get(id)
    if (before !== undefined) this.set({ peers: new Map(this.state.peers).set(id, { ...before, ...change }) })
  }

  send(to: PeerId, message: BullyMessage): void {
    this.outputs.push({ _tag: "send", to, message })
  }

  enter(phase: Phase, timeoutMs: number | null): void {
    this.set({ phase })
    this.outputs.push(
      timeoutMs === null ? { _tag: "cancel", name: "phase" } : { _tag: "timer", name: "phase", ms: timeoutMs }
    )
  }

  /** A timeout for an answer from these peers, by default from all that are live. */
  timeoutMs(name: Timeouts.Name & keyof Options, peers: ReadonlyArray<PeerId> = livePeers(this.state)): number {
    const { allowanceMs = () => 0 } = this.moment
    return Timeouts.of(this.state.options, name, Math.max(0, ...peers.map(allowanceMs)))
  }

  /** Later claims use a higher epoch than this. */
  raise(epoch: number): void {
    if (epoch > this.state.highest) this.set({ highest: epoch as Epoch })
  }

  accept(reign: Reigns.Reign, { cause, over }: Grounds): void {
    // A host that hands over may be about to stop. If it stays, it must wait like a newcomer before it preempts.
    if (cause === "handover") { for (const { host } of over) this.peer(host, { upSince: this.moment.now }) }
    this.outputs.push({ _tag: "accept", reign })
    this.raise(reign.epoch)
    this.set({ believed: reign.epoch, deferrals: 0 })
    this.set({ accepted: reign, void: false, cause, over, pending: null, askers: new Set() })
  }

  refuse(to: PeerId, claimed: Reigns.ReignRef): void {
    this.send(to, {
      _tag: "refused",
      claimed: Reigns.ref(claimed),
      reign: this.state.accepted,
      hostLive: this.hostAlive
    })
  }

  /** Whether the accepted reign has a live host: this node, or a live peer that has not moved on to another reign. */
  get hostAlive(): boolean {
    const { accepted, peers, phase, self } = this.state
    if (accepted === null) return false
    if (accepted.host === self) return phase._tag !== "claiming" && reigns(this.state)
    if (phase._tag !== "following") return false
    const host = peers.get(accepted.host)
    return host?.live === true && (host.reported === null || Reigns.compare(host.reported, accepted) <= 0)
  }

  /** Whether this node is a guest that has no match yet, so that hosting would found a game of its own. */
  get awaitsMatch(): boolean {
    return this.state.options.guest === true && this.moment.weight.seq === 0
  }

  get isHeldBack(): boolean {
    return this.moment.isHeldBack === true
  }
}
