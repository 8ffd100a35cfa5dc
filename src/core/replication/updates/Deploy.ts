/** A node's knowledge of its peers' rules, and of the peers that a change has to wait for. Times are monotonic milliseconds. */
import type { PeerId } from "../../../protocol/Ids.ts"
import { membersMax } from "../../../protocol/ReignRef.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { isSame } from "../../host/RulesId.ts"
import type { Candidate, Situation } from "./Rollout.ts"

export interface Member extends Candidate {
  readonly name: string
  /** Whether it keeps its id and its rooms when it restarts. */
  readonly isStored: boolean
}

interface Known extends Member {
  /** `isSilent`: it has stopped answering, and may be playing on behind a cut. */
  readonly gone: { readonly atMs: number; readonly isSilent: boolean } | null
}

export interface Start {
  readonly atMs: number
  /** The nodes that this one last played with, by their names. */
  readonly company: ReadonlyMap<PeerId, string>
  /** How long a missing node is awaited. */
  readonly patienceMs: number
}

export class Deploy {
  /** Set once this node has hosted or followed. Until then any other node may have newer logs. */
  hasCaughtUp = false
  /** When this node's rules last took over a room that was in memory. */
  changedAtMs = -Infinity
  private readonly peers = new Map<PeerId, Known>()
  private readonly unlike = new Set<PeerId>()

  constructor(readonly self: Member, private readonly start: Start) {}

  up(peer: Member): void {
    this.peers.set(peer.peerId, { ...peer, gone: null })
    if (this.hasOtherRules(peer.peerId)) this.unlike.add(peer.peerId)
    else this.unlike.delete(peer.peerId)
    const oldest = this.peers.size > 4 * membersMax && [...this.peers.values()].find(({ gone }) => gone !== null)
    if (oldest) this.peers.delete(oldest.peerId)
  }

  recovered(peerId: PeerId): void {
    const peer = this.peers.get(peerId)
    if (peer !== undefined) this.up(peer)
  }

  gone(peerId: PeerId, isSilent: boolean, nowMs: number): void {
    const peer = this.peers.get(peerId)
    this.unlike.delete(peerId)
    if (peer !== undefined) this.peers.set(peerId, { ...peer, gone: { atMs: peer.gone?.atMs ?? nowMs, isSilent } })
  }

  /** Whether any reachable peer has other rules than this node. */
  get isMixed(): boolean {
    return this.unlike.size > 0
  }

  /** The rules with which the peer last linked. */
  rulesOf(peerId: PeerId): RulesId {
    return (this.peers.get(peerId) ?? this.self).rules
  }

  hasOtherRules(peerId: PeerId): boolean {
    return !isSame(this.rulesOf(peerId), this.self.rules)
  }

  nameOf(peerId: PeerId): string {
    return this.peers.get(peerId)?.name ?? this.start.company.get(peerId) ?? peerId.slice(0, 8)
  }

  /** `voters` is null without a majority. */
  situation(inForce: RulesId | null, voters: ReadonlyArray<PeerId> | null): Situation {
    const reachable = [this.self, ...[...this.peers.values()].filter(({ gone }) => gone === null)]
      .filter(({ peerId }) => voters?.includes(peerId) ?? true)
    return { inForce, reachable, voters: voters?.length ?? null, mayClose: true }
  }

  /** Without a majority, the missing nodes that may still run the rules in force, or have a newer log. */
  missing(inForce: RulesId): ReadonlyArray<{ readonly peerId: PeerId; readonly untilMs: number }> {
    const { atMs, company, patienceMs } = this.start
    const { version } = this.self.rules
    // Edited code can take any later log as it is, like an ordinary restart.
    const mayBeBehind = !this.hasCaughtUp && version !== inForce.version
    const matters = ({ gone, isStored, rules }: Known): boolean =>
      (isStored && mayBeBehind) ||
      (isSame(rules, inForce) && (gone!.isSilent || (isStored && version < inForce.version)))
    return [
      ...[...mayBeBehind ? company.keys() : []].filter((peerId) => !this.peers.has(peerId))
        .map((peerId) => ({ peerId, untilMs: atMs + patienceMs })),
      ...[...this.peers.values()].filter((peer) => peer.gone !== null && matters(peer))
        .map(({ gone, peerId }) => ({ peerId, untilMs: gone!.atMs + patienceMs }))
    ]
  }
}
