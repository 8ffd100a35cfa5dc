/** What a runner or gateway knows about its cluster's voters, from the presences that linked runners report. */
import { Context, Effect, Layer } from "effect"
import { shortId } from "../../../core/cluster/voters/Names.ts"
import * as Overview from "../../../core/cluster/voters/Overview.ts"
import type { Introduction } from "../../../protocol/Handshake.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Founding, LogReport, Presence, Runner, VoterChange, VotersStatus } from "../../../protocol/Voters.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { Affiliation, type AffiliationService } from "../../network/links/Affiliation.ts"

/** A refused node dials again sooner than this many checks, even in an idle cluster. */
const conflictChecks = 15

const separate = (a: Founding, b: Founding, haveLogs: boolean): string =>
  `two separately founded clusters: ${[a, b].map(({ by, id }) => `${shortId(id)} (by ${by})`).sort().join(" and ")}. `
  + (haveLogs
    ? "Find out which one has your rooms. To move a runner of the other one, empty its --data-dir."
    : "To move a gateway, or a runner that does not vote, restart it.")

const hasEntries = (presence: Presence | null): boolean => presence?.log?.isEmpty === false

export class Known implements AffiliationService {
  /** Null on a gateway, with PostgreSQL, and until the disk has been read. */
  own: Presence | null = null
  /** Adopted from the first runner that holds a log, and kept for the life of the process. */
  cluster: Founding | null = null
  readonly peers = new Map<PeerId, Presence>()
  readonly health = new Map<PeerId, "up" | "suspect">()
  /** Where the voters were seen last, perhaps by an earlier process. */
  remembered: ReadonlyArray<Pick<Runner, "peerId" | "place">> = []
  /** Peers that were refused since this set was last cleared, and that hold another cluster's log. */
  readonly refused = new Set<PeerId>()
  /**
   * Submits an operator's request, and completes once the leader has committed to it. `status` shows its progress. The
   * Raft storage of a runner with a disk sets this.
   */
  change = (_: VoterChange): Effect.Effect<void, ClusterStorageError> =>
    Effect.fail(
      new ClusterStorageError({
        reason: "refused",
        detail: "No voters are known here. Only clusters with Raft storage have them."
      })
    )
  private conflict: { readonly detail: string; checksLeft: number } | null = null
  private last: LogReport | null = null
  private readonly listeners: Array<() => void> = []

  readonly introduce = (): Pick<Introduction, "founding"> => ({
    founding: this.cluster && { ...this.cluster, hasLog: hasEntries(this.own) }
  })

  readonly judge = ({ founding, peerId }: Introduction): string | null =>
    this.meet(peerId, founding ?? null, founding?.hasLog ?? false)

  readonly onRefusal = (detail: string): void => {
    this.conflict = { detail, checksLeft: conflictChecks }
  }

  /** Call once a second, so that refusals that are not repeated are forgotten. */
  ageRefusals(): void {
    this.refused.clear()
    if (this.conflict !== null && --this.conflict.checksLeft === 0) this.conflict = null
  }

  /** Records a peer's presence. Returns false if the peer belongs to another cluster. */
  hear(from: PeerId, presence: Presence): boolean {
    if (this.meet(from, presence.cluster, hasEntries(presence)) !== null) return false
    this.peers.set(from, presence)
    return true
  }

  /** A log with entries decides which cluster this runner belongs to. */
  report(own: Omit<Presence, "cluster">): void {
    if (own.log?.isEmpty === false) this.cluster = { id: own.log.origin.id, by: own.log.origin.by }
    this.own = { ...own, cluster: this.cluster }
    this.changed()
  }

  changed(): void {
    if (this.own !== null && this.own.cluster !== this.cluster) this.own = { ...this.own, cluster: this.cluster }
    this.last = Overview.newest([...this.own === null ? [] : [this.own], ...this.live()])
      ?? (this.last && { ...this.last, leader: null })
    for (const listener of this.listeners) listener()
  }

  /** Listeners are called synchronously after anything here has changed. */
  watch(listener: () => void): void {
    this.listeners.push(listener)
  }

  /** The presences of the peers that are up. */
  live(): ReadonlyArray<Presence> {
    return [...this.peers].flatMap(([peer, presence]) => this.health.get(peer) === "up" ? [presence] : [])
  }

  /** Whether this node or a linked peer holds the cluster's log. */
  reachesLog(): boolean {
    return [this.own, ...this.peers.values()].some(hasEntries)
  }

  /** The link to the runner with this voter id. If a disk has been copied, the one that the roster names counts. */
  linkOf(id: PeerId): PeerId | undefined {
    const listed = this.last?.roster.find((one) => one.id === id)?.peerId
    if (listed !== undefined && this.peers.get(listed)?.self.id === id) return listed
    for (const [peer, { self }] of this.peers) if (self.id === id) return peer
    return undefined
  }

  /** The newest report of the log. Null with PostgreSQL, and before any voter has been heard. */
  get log(): LogReport | null {
    return this.last
  }

  status(): VotersStatus | null {
    return this.last && {
      ...Overview.statusOf(this.last, (id) => id === this.own?.self.id || this.health.get(this.linkOf(id)!) === "up"),
      ...this.conflict && { conflict: this.conflict.detail }
    }
  }

  /** Why this runner must not report ready, or null. */
  waitsFor(): string | null {
    return this.own !== null && this.last !== null && Overview.isBecomingVoter(this.own, this.last)
      ? "its promotion to voter, which needs a majority of the other voters"
      : null
  }

  private meet(peer: PeerId, theirs: Founding | null, hasLog: boolean): string | null {
    if (theirs === null) return null
    if (hasLog) this.cluster ??= { id: theirs.id, by: theirs.by }
    if (this.cluster === null || this.cluster.id === theirs.id) return null
    if (hasLog) this.refused.add(peer)
    return separate(this.cluster, theirs, hasLog && hasEntries(this.own))
  }
}

export class KnownVoters extends Context.Tag("hostless/cluster/KnownVoters")<KnownVoters, Known>() {
  static readonly layer = Layer.syncContext(() => {
    const known = new Known()
    return Context.add(Context.make(KnownVoters, known), Affiliation, known)
  })
}
