/**
 * In-memory Raft storage, for tests, simulations and clusters that never lose a majority at once. Data lasts as long as
 * the `Disk` object, which can be passed from one node to the next.
 */
import { Effect, Layer } from "effect"
import type { Entry, HardState, Snapshot, Stored } from "../../../core/raft/Entry.ts"
import {
  RaftStorage,
  type RaftStorageError,
  type RaftStorageService,
  type StoredWrite
} from "../../../services/consensus/RaftStorage.ts"

export interface Options {
  /**
   * Runs before each write counts as synced, for example to simulate latency or failure.
   * @default Effect.void
   */
  readonly sync?: Effect.Effect<void, RaftStorageError>
}

export class Disk {
  private hardState: HardState = { term: 0, vote: null, commit: 0 }
  private snapshot: Snapshot | null = null
  private entries: Array<Entry> = []
  private tip: Uint8Array | undefined
  private unsynced: ReadonlyArray<StoredWrite> = []
  /** Incremented for each new owner. Writes from an earlier owner are lost. */
  private life = 0

  constructor(private readonly options: Options = {}) {}

  /** Simulates a power failure: the first `kept` unsynced writes survive, and the current node can no longer write. */
  crash(kept: number = 0): void {
    this.life++
    for (const write of this.unsynced.slice(0, kept)) this.put(write)
    this.unsynced = []
  }

  /** Another disk with the same synced contents. */
  copy(options: Options = {}): Disk {
    const { entries, hardState, snapshot, tip } = this
    return Object.assign(new Disk(options), { hardState, snapshot, tip, entries: [...entries] })
  }

  /** Number of writes waiting to be synced. */
  get waiting(): number {
    return this.unsynced.length
  }

  get stored(): Stored | null {
    const { entries, hardState, snapshot, tip } = this
    return snapshot === null ? null : { hardState, snapshot, entries: [...entries], ...(tip && { tip }) }
  }

  /** Opens the disk for a new node, cutting off the previous one. */
  open(): RaftStorageService {
    const life = ++this.life
    this.unsynced = []
    const sync = this.options.sync ?? Effect.void
    return {
      load: Effect.sync(() => this.stored),
      write: (writes) =>
        Effect.suspend(() => {
          if (life !== this.life) return Effect.never
          this.unsynced = writes
          return Effect.flatMap(sync, () => {
            if (life !== this.life) return Effect.never
            for (const write of writes) this.put(write)
            this.unsynced = []
            return Effect.void
          })
        })
    }
  }

  private put({ entries, hardState, keepTo, snapshot, tip }: StoredWrite): void {
    this.tip = tip ?? this.tip
    if (hardState !== null) this.hardState = hardState
    if (snapshot !== null) {
      this.snapshot = snapshot
      this.entries = this.entries.filter(({ index }) => index > snapshot.index)
    }
    // A write without hard state leaves the entries alone.
    if (hardState === null) return
    while ((this.entries.at(-1)?.index ?? 0) > keepTo) this.entries.pop()
    for (const entry of entries) this.entries.push(entry)
  }
}

/** Storage on a disk that several nodes can use in turn. */
export const layerOf = (disk: Disk): Layer.Layer<RaftStorage> => Layer.sync(RaftStorage, () => disk.open())

/** Storage on a new disk that is discarded with its node. */
export const layer: Layer.Layer<RaftStorage> = Layer.sync(RaftStorage, () => new Disk().open())
