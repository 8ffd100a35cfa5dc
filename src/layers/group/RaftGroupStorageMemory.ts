/**
 * Stores a node's group in memory. A restarted node is a new member, unless it is given the same `GroupDisk`, as in
 * simulations.
 */
import { Effect, Layer } from "effect"
import { type KeptGroup, RaftGroupStorage, type RaftGroupStorageService } from "../../services/RaftGroupStorage.ts"
import * as RaftStorageMemory from "../raft/RaftStorageMemory.ts"

/** A simulated disk that outlives a node. */
export class GroupDisk {
  private kept: { readonly group: KeptGroup; readonly disk: RaftStorageMemory.Disk } | null = null

  constructor(private readonly options: RaftStorageMemory.Options = {}) {}

  /** Simulates a power failure. See `RaftStorageMemory.Disk`. */
  crash(kept: number = 0): void {
    this.kept?.disk.crash(kept)
  }

  /** Replaces this disk's contents with the synced contents of another. */
  copyFrom({ kept }: GroupDisk): void {
    this.kept = kept && { ...kept, disk: kept.disk.copy(this.options) }
  }

  get waiting(): number {
    return this.kept?.disk.waiting ?? 0
  }

  /** Opens the disk for the next node that uses it. */
  open(): RaftGroupStorageService {
    const { options } = this
    const keep = (kept: GroupDisk["kept"]): void => {
      this.kept = kept
    }
    return {
      last: Effect.sync(() =>
        this.kept === null || this.kept.disk.stored === null
          ? null
          : { kept: this.kept.group, storage: this.kept.disk.open() }
      ),
      begin: Effect.fnUntraced(function*(group, first) {
        const disk = new RaftStorageMemory.Disk(options)
        const storage = disk.open()
        if (first !== undefined) yield* storage.write([{ ...first, keepTo: 0 }])
        keep({ group, disk })
        return storage
      })
    }
  }
}

export const layerOf = (disk: GroupDisk): Layer.Layer<RaftGroupStorage> =>
  Layer.sync(RaftGroupStorage, () => disk.open())

/** Storage that is lost when the node stops. */
export const layer: Layer.Layer<RaftGroupStorage> = Layer.sync(RaftGroupStorage, () => new GroupDisk().open())
