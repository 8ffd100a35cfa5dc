/**
 * The state shared by the parts of `RaftGroupLinks`: this node's membership, what it knows about its peers, and what it
 * has sent them.
 */
import { Effect } from "effect"
import { clusterId } from "../../../core/election/group/Founding.ts"
import * as Listed from "../../../core/election/group/Listed.ts"
import { successor } from "../../../core/election/group/Recovering.ts"
import { isSameMatch, type Situation } from "../../../core/election/group/Regrouping.ts"
import type { Members, Server } from "../../../core/election/group/Roster.ts"
import { longestOf } from "../../../core/election/health/Path.ts"
import type { Join, Phase, Presence, Stake } from "../../../protocol/Group.ts"
import type { GroupId, PeerId } from "../../../protocol/Ids.ts"
import type { Guard } from "../../../services/consensus/RaftGroup.ts"
import type { PeerHealth } from "../../../services/network/FailureDetector.ts"
import type { Links } from "../../../services/PeerLinks.ts"
import type { GroupMembership } from "./GroupMembership.ts"
import { GroupPeers } from "./GroupPeers.ts"
import { MuteLinks } from "./MuteLinks.ts"
import { defaults, type Options } from "./RaftGroupOptions.ts"

/** The interval between repeats of a request to merge groups, in milliseconds. */
export const againMs = 500
/** The maximum number of throttled actions that are remembered. */
const doneMax = 64

export class GroupState {
  readonly peers = new GroupPeers()
  membership: GroupMembership | null = null
  /** When this node last entered or left a group. */
  sinceMs: number
  /** Whether this node left a group that dissolved, giving up the reign that it had accepted there. */
  hasGiven = false
  /** The cluster of the group that this node has left, if that was replaced in a recovery. */
  home: GroupId | undefined
  guard: Guard = {
    mayChange: () => true,
    mayJoin: () => true,
    accepted: () => null,
    seq: () => this.membership?.node.applied.index ?? 0,
    outranksUpTo: () => undefined,
    seated: () => true,
    stake: () => undefined,
    isSynced: () => false,
    left: Effect.void
  }
  /** Whether this node's rooms hold an action or an input. */
  hasPlay = (): boolean => this.guard.seq() > 0
  /** Set from an operator's command until the next step. */
  isFoundingForced = false
  health: ReadonlyMap<PeerId, PeerHealth> = new Map()
  asked: { readonly group: GroupId; readonly stage: Join["stage"] } | null = null
  private askedAt = -Infinity
  private readonly doneAt = new Map<string, number>()
  private readonly muteLinks = new MuteLinks()

  constructor(
    readonly self: PeerId,
    private readonly name: string,
    /** Whether this node has deliberate membership. */
    readonly isDurable: boolean,
    readonly options: Options,
    readonly links: Links,
    readonly nowMs: () => number,
    /** Wakes the group's fiber for another step. */
    readonly look: () => void
  ) {
    this.sinceMs = nowMs()
  }

  /**
   * Whether a peer is responsive. This uses the failure detector, because a link can be up without working, and a
   * peer's last message can be dequeued after its link has gone down.
   */
  isHere(peer: PeerId): boolean {
    return this.health.get(peer)?.state === "up"
  }

  /** Whether a peer is shutting down, in which case decisions are made without it. */
  isLeaving(peer: PeerId): boolean {
    return this.health.get(peer)?.leaving === true
  }

  wasDone(what: string, withinMs: number): boolean {
    return this.nowMs() - (this.doneAt.get(what) ?? -Infinity) < withinMs
  }

  /** Throttles an action: returns true, and records the time, if it was not done in the last `everyMs`. */
  isDue(what: string, everyMs: number): boolean {
    if (this.wasDone(what, everyMs)) return false
    if (this.doneAt.size > doneMax) this.doneAt.clear()
    this.doneAt.set(what, this.nowMs())
    return true
  }

  ask(leader: PeerId, group: GroupId, stage: Join["stage"], given = this.hasGiven): Effect.Effect<unknown> {
    if (!this.isHere(leader)) return Effect.void
    const isNew = this.asked?.group !== group || this.asked.stage !== stage
    if (!isNew && this.nowMs() - this.askedAt < this.options.askEveryMs) return Effect.void
    this.asked = { group, stage }
    this.askedAt = this.nowMs()
    const accepted = this.guard.accepted()
    return this.links.send(leader, "group", { _tag: "join", group, stage, accepted, given })
  }

  /** Reconnects the links of those peers in `mute` that have been silent for long enough. */
  renew(mute: ReadonlyArray<PeerId>): Effect.Effect<void> {
    const due = this.muteLinks.next(mute, this.nowMs(), longestOf(this.health))
    return Effect.forEach(due, this.links.renew, { discard: true })
  }

  /** This node's share in a ticking match, unless it has given that match up. */
  get stake(): Stake | undefined {
    return this.hasGiven ? undefined : this.guard.stake()
  }

  get cluster(): GroupId | undefined {
    const root = this.membership?.cluster === undefined ? this.stake?.reign.root : undefined
    return root === undefined ? this.membership?.cluster : clusterId(root)
  }

  get phase(): Phase {
    if (this.hasPlay()) return "played"
    const node = this.membership?.node
    const isLoading = node !== undefined && node.applied.index < node.raft.commit
    return this.cluster === undefined && !isLoading ? "founding" : this.guard.isSynced() ? "unplayed" : "unknown"
  }

  /** Whether this is a durable server that knows of no cluster of its own. */
  get isFounding(): boolean {
    return this.isDurable && this.cluster === undefined && !this.hasPlay()
  }

  /** Whether a durable server is involved, so that no play may be given up for another cluster. */
  get protectsPlay(): boolean {
    const isDurable = (peer: PeerId): boolean => this.peers.known.get(peer)?.isDurable === true
    return this.isDurable || [...this.peers.sights.keys(), ...this.membership?.voters ?? []].some(isDurable)
  }

  isOtherGroup(group: GroupId | null): boolean {
    return group !== null && group !== this.membership?.group && !this.peers.dissolved.has(group)
  }

  /** The peer's cluster, if that and this node's may have to stay apart. */
  rivalOf(peer: PeerId): GroupId | undefined {
    const sight = this.peers.sights.get(peer)
    if (sight == null || !this.isOtherGroup(sight.group) || (this.cluster ?? this.home) === undefined) return undefined
    return this.protectsPlay && !isSameMatch(this.stake, sight.stake) ? sight.cluster : undefined
  }

  /** Counts this node, and those of `nodes` that are up, against the peers that it was given. */
  countListed(nodes: Iterable<PeerId>): Listed.Count {
    const up = [...nodes].filter((node) => this.isHere(node))
    const addresses = new Map(up.map((node) => [node, this.serverOf(node).address ?? ""]))
    return Listed.count(this.self, this.links.listed(), addresses)
  }

  readonly serverOf = (id: PeerId): Server => {
    const recorded = this.membership?.notes.roster.servers.find((server) => server.id === id)
    const { address, name } = id === this.self
      ? { ...this.links.place, name: this.name }
      : this.peers.known.get(id) ?? {}
    const isUsable = address !== undefined && !["", "0.0.0.0", "::"].includes(address)
    return {
      id,
      name: name ?? recorded?.name ?? id.slice(0, 8),
      address: isUsable ? address : recorded?.address ?? null
    }
  }

  get members(): Members {
    const { learners = [], voters = [] } = this.membership ?? {}
    const isUp = (node: PeerId): boolean => node === this.self || (this.isHere(node) && !this.isLeaving(node))
    return { voters, learners, isUp, serverOf: this.serverOf }
  }

  /** Whether the group's own log holds a match, as a committed game's does. */
  get isMatchInLog(): boolean {
    return this.options.machine !== defaults.machine && this.guard.seq() > 0
  }

  /** How up to date this node's data is: the epoch and number of its newest event, or the end of its Raft log. */
  private ageOf(stake: Stake | undefined): Presence["age"] {
    const raft = this.membership?.node.raft
    if (stake !== undefined) return [stake.held, this.guard.seq()]
    return raft === undefined || this.options.machine === defaults.machine
      ? [0, 0]
      : [raft.termAt(raft.lastIndex)!, raft.lastIndex]
  }

  get situation(): Situation {
    const sights = new Map([...this.peers.sights].filter(([peer]) => this.isHere(peer)))
    return { self: this.self, own: this.presence(), sights }
  }

  /** The node that would recover the group without its missing members, or null if no recovery is needed. */
  get successor(): PeerId | null {
    return successor(this.situation)
  }

  /** The `presence` message that describes this node's membership. */
  presence(): Presence {
    const { peers, guard, membership } = this
    const { cluster, isDurable, phase, stake } = this
    const accepted = guard.accepted()
    return {
      _tag: "presence",
      group: membership?.group ?? null,
      term: membership?.node.raft.term ?? 0,
      // A leader announces itself only once it has applied its log and knows the group's state.
      leader: membership === null || (membership.leader === this.self && !membership.isEstablished)
        ? null
        : membership.leader,
      voters: membership?.voters ?? [],
      learners: membership?.learners ?? [],
      seq: guard.seq(),
      // Stored play decides between durable servers, not a seated player.
      seated: !isDurable && guard.seated(),
      phase,
      ...(cluster !== undefined && { cluster }),
      ...(isDurable && { isDurable }),
      ...(stake !== undefined ? { stake } : accepted !== null && { accepted }),
      recoveries: membership?.notes.recoveries ?? 0,
      age: this.ageOf(stake),
      dissolved: [...peers.dissolved]
    }
  }
}
