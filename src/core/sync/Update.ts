/**
 * After an update, nodes restart one by one, while those with the old version play on and will have the newest log. A
 * node that can migrate their match therefore does not start it before they have restarted too. For the same reason, no
 * node with peers plays while a log that may be the newest cannot be migrated. Times are in milliseconds.
 */
import type { Head } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { setBounded } from "../BoundedMap.ts"
import { type RecentPeer, RecentPeers } from "./RecentPeers.ts"

export interface Introduced {
  readonly name: string
  /** Whether it keeps its id and its journal when it restarts. */
  readonly saves: boolean
}

interface Refused extends Introduced {
  readonly address: string
  /** The address without its port. */
  readonly machine: string
  readonly version: number
  readonly atMs: number
}

/** A node's name, and the time by which it must have linked. */
type Expected = readonly [name: string, untilMs: number]

/** What a node must restart with: this version, a corrected migration, or the old version in order to stop it cleanly. */
export type Need = "version" | "correction" | "old version"

export interface Wait {
  readonly migratesFrom: (version: number) => boolean
  /** Set if this node has just migrated a match, or has failed to: the nodes that were in it, with their names. */
  readonly company: ReadonlyMap<PeerId, string> | null
  /** Set if this node cannot migrate a log that the match needs. */
  readonly failed: { readonly name: string; readonly hadPeers: boolean; readonly needs: Need } | null
  /** Whether this node has just returned to the log from before an update. */
  readonly isUndo?: boolean
  /** Whether this node has migrated a room at this event or a later one. */
  readonly holds: (head: Head) => boolean
  /** A refused node that is not refused again within this time has stopped. */
  readonly silentMs: number
  /** How long a stopped node may take to return with its journal. */
  readonly restartMs: number
}

export interface AwaitedNodes {
  /** Empty while it is too early to tell. */
  readonly names: ReadonlyArray<string>
  readonly needs: Need
  /** Whether this node must not vote meanwhile, because a majority would not be sure to have the newest log. */
  readonly abstains: boolean
}

/** The time it takes to notice a node with the old version. */
const listenMs = 1_000
/** Lets the election learn of a new link before it acts on it. */
const settleMs = 250
/** Nodes are not authenticated in an open cluster, so the tables are bounded. */
const nodesMax = 64

/** Nodes are known by their ids, or else by their addresses. */
export class Update {
  /** Set once this node has had a host. From then on, a node with an old version is only an outsider. */
  isOver = false
  /** Until this node has applied an event, the wait that a sync must complete. Null if a majority has the newest log anyway. */
  unsynced: Wait | null = null
  /** Set once a node with a newer version is known that would continue this node's match. */
  isSuperseded = false
  /** Why this node cannot migrate the log of a committed game, while it waits for another node to do so. */
  failure: string | null = null
  readonly peers = new RecentPeers()
  private readonly failedPeers = new Map<PeerId, { readonly name: string; readonly head: Head; untilMs: number }>()
  private readonly refusals = new Map<string, Refused>()
  private readonly linkedAtMs = new Map<string, number>()

  constructor(private readonly startedAtMs: number) {}

  /** A link failed because the node has another version of the game. Only a node that dials introduces itself. */
  refused(node: string, address: string, version: number, introduced: Introduced | null, nowMs: number): void {
    const { name, saves } = introduced ?? this.refusals.get(node) ?? { name: address, saves: true }
    this.linkedAtMs.delete(node)
    setBounded(
      this.refusals,
      node,
      { name, saves, address, machine: address.replace(/:\d+$/, ""), version, atMs: nowMs },
      nodesMax
    )
  }

  linked(node: string, nowMs: number): void {
    if (!this.linkedAtMs.has(node)) setBounded(this.linkedAtMs, node, nowMs, nodesMax)
  }

  /** A peer has linked. `head` is that of a room which it cannot migrate. */
  introduced(peerId: PeerId, name: string, head: Head | undefined, nowMs: number): void {
    const before = this.failedPeers.get(peerId)
    if (head !== undefined) setBounded(this.failedPeers, peerId, { name, head, untilMs: Infinity }, nodesMax)
    else if (before !== undefined) before.untilMs = Math.min(before.untilMs, nowMs + settleMs)
  }

  /** The peers to store at a stop. Until this node has played, it cannot tell that anybody's log is older than its own. */
  peersToKeep(stored: ReadonlyArray<RecentPeer>, nowMs: number): ReadonlyArray<RecentPeer> {
    const recent = this.peers.list(nowMs)
    if (this.isOver && this.unsynced === null) return recent
    const met = recent.filter(({ peerId }) => !stored.some((one) => one.peerId === peerId))
    return [...stored, ...met.map((peer) => ({ ...peer, hasLeft: false }))].slice(0, nodesMax)
  }

  /** The nodes to wait for, or null if play may begin. */
  awaited(wait: Wait, nowMs: number): AwaitedNodes | null {
    if (this.isOver) return null
    const [outdated, failed] = [this.outdated(wait, nowMs), this.uncorrected(wait, nowMs)]
    const abstains = wait.failed !== null || wait.isUndo === true
    if (outdated !== null) return { names: outdated, needs: "version", abstains }
    return failed.length === 0 ? null : { names: failed, needs: wait.failed?.needs ?? "correction", abstains }
  }

  /**
   * The peers that a sync which began at `sinceMs` must hear. A link ends the wait for a node, but it may still stall or
   * stop before the new host has read its log. Following a host also ends that wait, but the host may never resume play.
   */
  required(sinceMs: number, nowMs: number): ReadonlyArray<Pick<RecentPeer, "name" | "peerId">> {
    const { linkedAtMs, peers, refusals, unsynced: wait } = this
    if (wait === null || nowMs >= sinceMs + wait.restartMs) return []
    const met = peers.list(nowMs).filter(({ peerId }) =>
      (wait.company?.has(peerId) || wait.migratesFrom(refusals.get(peerId)?.version ?? Infinity))
      && nowMs < peers.goneAtMs(peerId) + wait.restartMs
    )
    const unmet = this.withLogs(wait).filter(({ peerId, untilMs }) =>
      nowMs < untilMs && !linkedAtMs.has(peerId) && !met.some((peer) => peer.peerId === peerId)
    )
    return [...met, ...unmet]
  }

  /** The names of the nodes that may have a newer log than the one from which the first sync continues. */
  unread(hasRead: (peerId: PeerId) => boolean): ReadonlyArray<string> {
    const nodes = this.unsynced === null ? [] : this.withLogs(this.unsynced)
    return nodes.filter(({ peerId }) => !hasRead(peerId)).map(({ name }) => name).sort()
  }

  /** The expected nodes that return with their ids and journals. A tab waits for none. */
  private withLogs(wait: Wait): ReadonlyArray<{ peerId: PeerId; name: string; untilMs: number }> {
    return wait.restartMs === 0 ? [] : [...this.expected(wait)].flatMap(([node, [name, untilMs]]) => {
      const { address, saves = true } = this.refusals.get(node) ?? {}
      return saves && name !== address ? [{ peerId: node as PeerId, name, untilMs }] : []
    })
  }

  /** A node without peers has the only log, so its other rooms can continue. */
  private uncorrected({ failed, holds, restartMs }: Wait, nowMs: number): ReadonlyArray<string> {
    const names = [...this.failedPeers]
      .filter(([id, { head, untilMs }]) =>
        nowMs < Math.min(untilMs, this.peers.goneAtMs(id) + restartMs) && !holds(head)
      )
      .map(([, { name }]) => name)
    if (failed !== null && (failed.hadPeers || this.linkedAtMs.size + this.refusals.size > 0)) names.push(failed.name)
    return names.sort()
  }

  /** The nodes that may have played on with the old version. */
  private expected({ company, migratesFrom, restartMs, silentMs }: Wait): ReadonlyMap<string, Expected> {
    const nodes = new Map<string, Expected>()
    for (const [id, name] of company ?? []) nodes.set(id, [name, this.startedAtMs + restartMs])
    for (const [node, { address, atMs, name, saves, version }] of this.refusals) {
      if (migratesFrom(version)) {
        const known = name === address ? company?.get(node as PeerId) : undefined
        nodes.set(node, [known ?? name, atMs + Math.max(silentMs, saves ? restartMs : 0)])
      }
    }
    return nodes
  }

  private outdated(wait: Wait, nowMs: number): ReadonlyArray<string> | null {
    const pending = [...this.expected(wait)]
      .filter(([node, [, untilMs]]) => nowMs < Math.min(untilMs, (this.linkedAtMs.get(node) ?? Infinity) + settleMs))
    // A node that this one dials by address, and that also dials this one, has two entries.
    const named = new Set(pending.map(([node, [name]]) => node === name ? undefined : this.refusals.get(node)?.machine))
    const names = pending.filter(([node, [name]]) =>
      node !== name || !named.has(this.refusals.get(node)?.machine ?? "")
    )
      .map(([, [name]]) => name).sort()
    return names.length > 0 || (wait.company !== null && nowMs < this.startedAtMs + listenMs) ? names : null
  }
}
