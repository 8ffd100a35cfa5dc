/** Tracks what each journal must have synced by now, which is the limit of what a power cut may cost. */
import type { RoomState } from "../../../core/room/Room.ts"
import type { SimulatedDisk } from "../SimulatedDisk.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import { shownOf } from "./Known.ts"

/** The promised 100 ms, and a write. */
const syncedWithinMs = 120
const sampleEveryMs = 10

/** What a process had shown at some time. */
export interface Sample {
  readonly node: SimulatedNode
  readonly atMs: number
  readonly shown: RoomState | null
}

export class Syncs {
  private readonly waiting = new WeakMap<SimulatedNode, Array<Sample>>()
  private readonly synced = new WeakMap<SimulatedDisk, Sample>()

  look(node: SimulatedNode, atMs: number): void {
    const { disk } = node
    if (disk?.sync !== "100ms") return
    const isSyncing = node.isUp && node.process.isRunning && !disk.isHung && !disk.isFull && !disk.isDamaged
    if (!isSyncing) return void this.waiting.delete(node)
    const samples = this.waiting.get(node) ?? this.waiting.set(node, []).get(node)!
    if (atMs - (samples.at(-1)?.atMs ?? -Infinity) >= sampleEveryMs) samples.push({ node, atMs, shown: shownOf(node) })
    while (atMs - samples[0]!.atMs >= syncedWithinMs) this.synced.set(disk, samples.shift()!)
  }

  /** The latest sample that a power cut cannot reach. */
  of(disk: SimulatedDisk): Sample | undefined {
    return this.synced.get(disk)
  }
}
