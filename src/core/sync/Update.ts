/**
 * After an update, nodes restart one by one, while those with the old version play on and will have the newest log. A
 * node that can migrate their match therefore does not start it before they have restarted too. Times are in milliseconds.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { setBounded } from "../BoundedMap.ts"

export interface Introduced {
  readonly name: string
  /** Whether it keeps its id and its journal when it restarts. */
  readonly saves: boolean
}

interface Refused extends Introduced {
  /** The address without its port. */
  readonly machine: string
  readonly version: number
  readonly atMs: number
}

export interface Wait {
  readonly migratesFrom: (version: number) => boolean
  /** Set if this node has just migrated a match, or has failed to: the nodes that were in it, with their players' names. */
  readonly company: ReadonlyMap<PeerId, string> | null
  /** A refused node that is not refused again within this time has stopped. */
  readonly silentMs: number
  /** How long a stopped node may take to return with its journal. */
  readonly restartMs: number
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
  /** Set once a node with a newer version is known that would continue this node's match. */
  isSuperseded = false
  /** Why this node cannot migrate the log of a committed game, while it waits for another node to do so. */
  failure: string | null = null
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
      { name, saves, machine: address.replace(/:\d+$/, ""), version, atMs: nowMs },
      nodesMax
    )
  }

  linked(node: string, nowMs: number): void {
    if (!this.linkedAtMs.has(node)) setBounded(this.linkedAtMs, node, nowMs, nodesMax)
  }

  /** The names of the nodes to wait for. Empty while it is too early to tell, and null if play may begin. */
  awaited({ company, migratesFrom, restartMs, silentMs }: Wait, nowMs: number): ReadonlyArray<string> | null {
    if (this.isOver) return null
    const nodes = new Map<string, readonly [name: string, untilMs: number]>()
    for (const [id, name] of company ?? []) nodes.set(id, [name, this.startedAtMs + restartMs])
    for (const [node, { atMs, name, saves, version }] of this.refusals) {
      if (migratesFrom(version)) nodes.set(node, [name, atMs + Math.max(silentMs, saves ? restartMs : 0)])
    }
    const pending = [...nodes]
      .filter(([node, [, untilMs]]) => nowMs < Math.min(untilMs, (this.linkedAtMs.get(node) ?? Infinity) + settleMs))
    // A node that this one dials by address, and that also dials this one, has two entries.
    const named = new Set(pending.map(([node, [name]]) => node === name ? undefined : this.refusals.get(node)?.machine))
    const names = pending.filter(([node, [name]]) =>
      node !== name || !named.has(this.refusals.get(node)?.machine ?? "")
    )
      .map(([, [name]]) => name).sort()
    return names.length > 0 || (company !== null && nowMs < this.startedAtMs + listenMs) ? names : null
  }
}
