/**
 * What a node knows about its peers' groups: where each says it is, what it has requested, and which members are
 * missing.
 */
import { setBounded } from "../../../core/data/BoundedMap.ts"
import type { Absence } from "../../../core/election/group/Changes.ts"
import { dissolvedMax, type GroupMessage, type Presence } from "../../../protocol/Group.ts"
import type { GroupId, PeerId } from "../../../protocol/Ids.ts"
import type { Envelope } from "../../../services/MessageQueues.ts"
import type { DownReason, LinkChange, Peer } from "../../../services/PeerLinks.ts"

type MessageOf<T extends GroupMessage["_tag"]> = Extract<GroupMessage, { readonly _tag: T }>
type EnvelopeOf<T extends GroupMessage["_tag"]> = Envelope<"group"> & { readonly message: MessageOf<T> }

const howOf = (reason: DownReason): Absence["how"] =>
  reason === "left" ? "left" : reason === "closed" || reason === "reset" ? "ended" : "silent"

export class GroupPeers {
  /** The latest presence of each linked peer; null until it has sent one. */
  readonly sights = new Map<PeerId, Presence | null>()
  /** The peers that are or were linked, and whether each is a durable server. */
  readonly known = new Map<PeerId, Pick<Peer, "address" | "name"> & { isDurable: boolean }>()
  /** Each node's latest join request. */
  readonly asks = new Map<PeerId, MessageOf<"join">>()
  /** How the link to each disconnected peer ended. */
  private readonly ends = new Map<PeerId, Absence["how"]>()
  /** While this node leads: since when each member has been missing, in monotonic milliseconds. */
  private missingSince = new Map<PeerId, number>()
  /** Groups known to have dissolved. Only the most recent are kept. */
  readonly dissolved = new Set<GroupId>()
  welcome: EnvelopeOf<"welcome"> | null = null
  lighter: EnvelopeOf<"lighter"> | null = null
  regroup: MessageOf<"regroup"> | null = null
  change: MessageOf<"change-voters"> | null = null
  /** The group that an operator has asked to recover. */
  recovering: GroupId | null = null

  learnDissolved(group: GroupId): void {
    if (this.dissolved.has(group)) return
    this.dissolved.add(group)
    for (const oldest of this.dissolved) if (this.dissolved.size > dissolvedMax) this.dissolved.delete(oldest)
  }

  linkChanged(change: LinkChange): void {
    if (change._tag === "up") {
      this.sights.set(change.peer.peerId, this.sights.get(change.peer.peerId) ?? null)
      this.ends.delete(change.peer.peerId)
      // A guess until the peer reports it: only a server has a port for clients, and only a disk counts starts.
      const { address, clientPort, incarnation, name, peerId } = change.peer
      const isDurable = this.known.get(peerId)?.isDurable ?? (clientPort !== null && incarnation > 0)
      setBounded(this.known, peerId, { address, name, isDurable }, endsMax)
      this.learnKind(peerId)
      return
    }
    // The same process reconnected.
    if (change.reason === "renewed") return
    this.sights.delete(change.peerId)
    this.asks.delete(change.peerId)
    this.ends.set(change.peerId, howOf(change.reason))
  }

  /**
   * Records a message. Never call this after the sender's link was reported down. Calling it before the link is
   * reported up is fine.
   */
  heard(from: PeerId, message: GroupMessage): void {
    switch (message._tag) {
      case "presence":
        this.sights.set(from, message)
        this.learnKind(from)
        for (const group of message.dissolved) this.learnDissolved(group)
        return
      case "join":
        this.asks.set(from, message)
        return
      case "welcome":
        this.welcome = { from, message }
        return
      case "lighter":
        this.lighter = { from, message }
        return
      case "regroup":
        this.regroup = message
        return
      case "change-voters":
        this.change = message
        return
      case "recover":
        this.recovering = message.group
    }
  }

  private learnKind(peer: PeerId): void {
    const known = this.known.get(peer)
    const sight = this.sights.get(peer)
    if (known !== undefined && sight != null) known.isDurable = sight.isDurable === true
  }

  /** The leader that peers report for the group's newest term, ignoring terms older than `term`. */
  leaderOf(group: GroupId, term: number, self: PeerId): PeerId | null {
    let newest = term
    let found: PeerId | null = null
    for (const sight of this.sights.values()) {
      const leader = sight?.group === group ? sight.leader : null
      if (sight === null || leader === null || leader === self || sight.term < newest) continue
      if (found === null || sight.term > newest) found = leader
      newest = sight.term
    }
    return found
  }

  /** Whether any linked peer claims to be a voter of the group. */
  seesVoter(group: GroupId): boolean {
    return [...this.sights].some(([peer, sight]) => sight?.group === group && sight.voters.includes(peer))
  }

  /** The members that are currently missing. `isHere` says whether a peer is responsive. */
  absences(members: Iterable<PeerId>, isHere: (peer: PeerId) => boolean, now: number): Map<PeerId, Absence> {
    const since = new Map<PeerId, number>()
    const absences = new Map<PeerId, Absence>()
    for (const member of members) {
      if (isHere(member)) continue
      const sinceMs = this.missingSince.get(member) ?? now
      since.set(member, sinceMs)
      const how = this.sights.has(member) ? "silent" : this.ends.get(member) ?? "silent"
      absences.set(member, { how, forMs: now - sinceMs })
    }
    this.missingSince = since
    return absences
  }

  /** Clears the leader's bookkeeping. Call when this node is not the leader. */
  missNobody(): void {
    this.missingSince = new Map()
    this.asks.clear()
    this.change = null
    // Keep the map bounded.
    if (this.ends.size > endsMax) this.ends.clear()
  }
}

const endsMax = 256
