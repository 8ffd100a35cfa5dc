/**
 * Stores a node's group in memory. A restarted node is a new member, unless it is given the same `GroupDisk`, as in
 * simulations.
 */
import { Effect, Layer, Option, Struct } from "effect"
import type { AnyGame } from "../../games/Game.ts"
import { migratesFrom } from "../../games/Migrate.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { type KeptGroup, RaftGroupStorage, type RaftGroupStorageService } from "../../services/RaftGroupStorage.ts"
import * as RaftStorageMemory from "../raft/RaftStorageMemory.ts"

const undoneMax = 4

interface Log {
  readonly group: KeptGroup
  readonly disk: RaftStorageMemory.Disk
}

/** A simulated disk that outlives a node. Each version of a committed game has its own log. */
export class GroupDisk {
  private logs = new Map<number, Log>()
  /** The latest logs that were set aside. */
  private undone: ReadonlyArray<Log> = []
  private game: AnyGame | undefined

  constructor(private readonly options: RaftStorageMemory.Options = {}) {}

  private get kept(): Log | undefined {
    return this.logs.get(this.game?.version ?? 0)
  }

  /** Simulates a power failure. See `RaftStorageMemory.Disk`. */
  crash(kept: number = 0): void {
    this.kept?.disk.crash(kept)
  }

  /** Replaces this disk's contents with the synced contents of another. */
  copyFrom({ logs }: GroupDisk): void {
    this.logs = new Map([...logs].map(([version, log]) => [version, { ...log, disk: log.disk.copy(this.options) }]))
  }

  get waiting(): number {
    return this.kept?.disk.waiting ?? 0
  }

  /** Opens the disk for the next node that uses it. */
  open(): RaftGroupStorageService {
    const { options } = this
    const keep = (log: Log): void => void this.logs.set(this.game?.version ?? 0, log)
    return {
      setAside: Effect.sync(() => {
        const log = this.kept!
        this.undone = [...this.undone, log].slice(-undoneMax)
        return { place: "memory", remove: Effect.sync(() => this.undone = this.undone.filter((one) => one !== log)) }
      }),
      earlier: Effect.sync(() =>
        [...this.logs].flatMap(([version, { disk: { stored }, group: kept }]) =>
          stored !== null && this.game !== undefined && migratesFrom(this.game, version)
            ? [{ version, place: "memory", kept, stored }]
            : []
        )
      ),
      last: Effect.map(Effect.serviceOption(CurrentGame), (game) => {
        if (Option.isSome(game)) this.game = game.value.ordering === "committed" ? game.value : undefined
        const { kept } = this
        return kept?.disk.stored == null ? null : { kept: kept.group, storage: kept.disk.open() }
      }),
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
export const layer: Layer.Layer<RaftGroupStorage> = Layer.sync(
  RaftGroupStorage,
  () => Struct.omit(new GroupDisk().open(), "earlier", "setAside")
)
