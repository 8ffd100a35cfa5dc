/**
 * Tracks when a cluster may have two histories. Without a quorum, docs/guarantees.md lets one of them be undone, so a
 * fault excuses the play from such a period, and no other.
 *
 * A period begins when a live node may be unresponsive, or when a node restarts with a log that the running nodes lack.
 * It ends once the cluster has been whole for a moment.
 */
import { leadMin, lengthOf } from "../../../core/replication/ColdStart.ts"
import type * as Room from "../../../core/room/Room.ts"
import { compare, equals } from "../../../protocol/Reign.ts"
import type { Cables } from "../Cables.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import { type Known, stateOf } from "./Known.ts"

/** Twice the time after which a silent node is suspected, so that a fault's last suspicion falls within its period. */
const healedAfterMs = 500

/** A crashed host has a few events that nobody else holds, but those never win. */
const outranks = (running: Room.RoomState, stored: Room.RoomState): boolean =>
  running.seed === stored.seed && compare(running.reign, stored.reign) >= 0
  && lengthOf(stored) < lengthOf(running) + leadMin

/** See `World`. */
export interface Options {
  readonly alive: () => ReadonlyArray<Known>
  readonly cables: () => Cables
  readonly isCommitted: boolean
  readonly isSilenced: () => boolean
  readonly nowMs: () => number
}

export class Splits {
  private wholeSinceMs = Infinity
  /** When the last period ended, or infinity while it lasts. */
  private splitUntilMs = -Infinity
  /** The same for periods in which a live node may have been unresponsive. */
  private silentUntilMs = -Infinity

  constructor(private readonly world: Options) {}

  /** Whether the cluster may have had two histories at this time or since. */
  since(atMs: number): boolean {
    return atMs <= this.splitUntilMs || this.world.isSilenced()
  }

  /** Like `since`, but restarts do not count. */
  silencedSince(atMs: number): boolean {
    return atMs <= this.silentUntilMs || this.world.isSilenced()
  }

  /** Whether the cluster has been whole for this long, and for as much longer as wide-area paths need. */
  isWholeFor(ms: number): boolean {
    return this.world.nowMs() - this.wholeSinceMs >= ms + this.world.cables().lateMs
  }

  /** Returns whether the node's journal may replace what the running nodes have played. */
  restored(node: SimulatedNode): boolean {
    const stored = stateOf(node)
    if (stored === null) return false
    const running = this.world.alive().flatMap((other) => other.node === node ? [] : stateOf(other.node) ?? [])
    if (running.length > 0 && running.every((state) => outranks(state, stored))) return false
    this.splitUntilMs = this.wholeSinceMs = Infinity
    return true
  }

  look(): void {
    const { alive, cables, isSilenced, nowMs } = this.world
    const all = alive()
    // Wide-area paths lose packets without any fault, and their links take long to form.
    const isSilent = isSilenced() || (cables().roundTripMs > 0 && !this.areLinked(all.filter(isPlaying)))
    if (isSilent) this.splitUntilMs = this.silentUntilMs = Infinity
    this.wholeSinceMs = isSilent || !this.isWhole(all) ? Infinity : Math.min(this.wholeSinceMs, nowMs())
    if (!this.isWholeFor(healedAfterMs)) return
    this.splitUntilMs = Math.min(this.splitUntilMs, nowMs())
    this.silentUntilMs = Math.min(this.silentUntilMs, nowMs())
  }

  /** Whether all live nodes are linked, and have the log of one host. */
  private isWhole(all: ReadonlyArray<Known>): boolean {
    const reign = all.find(({ standing }) => standing?.role === "host")?.standing?.reign ?? null
    const follows = ({ node, standing, state }: Known): boolean =>
      node.state === "running" && node.process.isRunning && !node.isDoomed && standing?.role !== "electing"
      && equals(standing?.reign ?? null, reign) && (this.world.isCommitted || equals(state?.reign ?? null, reign))
    return reign !== null && all.every(follows) && this.areLinked(all)
  }

  /** A relay counts only where the paths need one, because the network splits if it dies. */
  private areLinked(all: ReadonlyArray<Known>): boolean {
    const cables = this.world.cables()
    return all.every(({ node }) => {
      const links = node.healthyLinks
      return all.every(({ node: other }) => {
        const link = links.get(other.peerId)
        return other === node || link === "direct" || (link === "relayed" && cables.isCut(node.slot, other.slot))
      })
    })
  }
}

const isPlaying = ({ node, shown }: Known): boolean => node.isUp && shown !== null
