/**
 * Runs a node from a copy of another's data directory, and checks that one of the two stops once any node meets both.
 *
 * A node that meets only the copy cannot tell it from a restart of the original. The copy then speaks for the original
 * with an outdated memory, and the promises about epochs and logs do not apply. Play is safe again once the copy
 * has stopped and all nodes have one history.
 */
import type { World } from "./oracles/World.ts"
import type { SimulatedCluster } from "./SimulatedCluster.ts"
import type { SimulatedDisk } from "./SimulatedDisk.ts"
import { type NodeObserver, SimulatedNode } from "./SimulatedNode.ts"
import type { SimulatedProcess } from "./SimulatedProcess.ts"
import type { Chance } from "./time/Chance.ts"

/** Without other faults, twins are detected within this time. The higher id waits a second before it dials. */
const detectedWithinMs = 4_000

const linkedWithinMs = 4_000

/** Enough for every thin client to have left the history that has lost. */
const repairedAfterMs = 5_000

interface Pair {
  readonly twin: SimulatedNode
  /** The original's process when the twin started. */
  readonly original: SimulatedProcess
  readonly startedAtMs: number
  hasStopped: boolean
}

export class Twins {
  hasImpersonated = false
  /** Whether the play of either history may still be undone. */
  isImpersonating = false
  private pair: Pair | null = null
  private copies = 0

  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly chance: Chance,
    private readonly observer: Pick<NodeObserver, "broke" | "died" | "said">,
    private readonly world: Pick<World, "disturbances" | "fail" | "nowMs" | "splits">
  ) {}

  /** Null if no node with a data directory runs there. */
  copy(slot: number): SimulatedDisk | null {
    const node = this.cluster.at(slot)
    if (!(node instanceof SimulatedNode) || node.state !== "running") return null
    return node.disk?.copy(this.chance.stream(`copy ${++this.copies}`)) ?? null
  }

  /** Starts the copy unless another one runs or the original does not. `isApart`: only other nodes reach both. */
  start(slot: number, disk: SimulatedDisk, isApart: boolean): void {
    const { cluster } = this
    const original = cluster.at(slot)
    if (this.pair?.twin.isUp === true || original?.peerId !== disk.peerId || original.state !== "running") return
    const ignore = () => {}
    const twin = cluster.startTwin(slot, disk, {
      ...this.observer,
      noticed: ignore,
      played: ignore,
      restored: ignore,
      served: ignore,
      stood: ignore,
      stopsAsTwin: this.stopsAsTwin
    })
    this.pair = { twin, original, startedAtMs: this.world.nowMs(), hasStopped: false }
    if (!isApart || cluster.options.nodes < 2) return
    cluster.lan.network.cut(twin.peerId, original.peerId)
    cluster.lan.network.cut(original.peerId, twin.peerId)
  }

  /** A node has accepted a link from a process of this name. */
  readonly linked = (node: SimulatedNode, name: string): void => {
    const { pair, world: { disturbances, fail, nowMs } } = this
    if (pair?.twin.name !== name) return
    this.hasImpersonated = this.isImpersonating = true
    // Before the copy started, all nodes had time to link with the original, which has been healthy since.
    const calmMs = Math.min(disturbances.calmMs((scope) => scope !== "twin"), this.cluster.cables.unjammedForMs)
    if (
      Math.min(calmMs, nowMs()) > nowMs() - pair.startedAtMs + linkedWithinMs && pair.original.isUp &&
      !this.cluster.hasSteppedClock
    ) {
      fail("twins", `${node.name} accepted ${name} in place of ${pair.original.name}, which was healthy`)
    }
  }

  readonly stopsAsTwin = (node: SimulatedNode): boolean => {
    const { cluster, pair } = this
    if (pair === null || node.slot !== pair.twin.slot) return false
    cluster.ended.push(node)
    if (node === pair.twin) {
      pair.hasStopped = true
      return true
    }
    // Only a clock that was set back can make the original seem to have started later.
    if (node === pair.original && (pair.hasStopped || !cluster.hasSteppedClock)) {
      this.world.fail("twins", `${node.name} stopped, although ${pair.twin.name} started later`)
    }
    // The operator switches the copy off, and starts the original again.
    this.switchOff(node.slot)
    node.isDoomed = true
    cluster.bringBack(node.slot)
    this.world.disturbances.happen("rest")
    return true
  }

  switchOff(slot: number): void {
    const twin = this.pair?.twin
    if (twin?.slot === slot && twin.isUp) twin.crash(true)
  }

  look(): void {
    const { cluster, pair, world: { disturbances, fail, nowMs, splits } } = this
    if (pair === null) return
    if (!pair.twin.isUp) {
      this.isImpersonating &&= !splits.isWholeFor(repairedAfterMs) || cluster.missing().length > 0
      return
    }
    // Nodes of two versions do not link, so none could meet both. The update retires the copy.
    const { game, slot } = pair.twin
    const original = cluster.at(slot)
    if (original instanceof SimulatedNode && original.game.version !== game.version) return this.switchOff(slot)
    const calmMs = Math.min(nowMs() - pair.startedAtMs, disturbances.calmMs(), cluster.cables.unjammedForMs)
    if (calmMs > detectedWithinMs && cluster.missing().length === 0) {
      fail("twins", `${pair.twin.name} and its original both still run after ${Math.round(calmMs)} ms without faults`)
    }
  }
}
