/**
 * Stores a node's group in memory. A restarted node is a new member, unless it is given the same `GroupDisk`, as in
 * simulations.
 */
import { Effect, Layer, Option } from "effect"
import { isRelated, rulesOf } from "../../../core/host/RulesId.ts"
import { type LogUse, onlyBy, openedBy } from "../../../core/replication/committed/LogUse.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import {
  type KeptGroup,
  RaftGroupStorage,
  type RaftGroupStorageService
} from "../../../services/consensus/RaftGroupStorage.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import * as RaftStorageMemory from "../raft/RaftStorageMemory.ts"

const undoneMax = 4

interface Log {
  readonly group: KeptGroup
  readonly disk: RaftStorageMemory.Disk
  readonly use: LogUse
}

/** A simulated disk that outlives a node. Unrelated versions of a committed game have their own logs. */
export class GroupDisk {
  /** The most recently used comes first. */
  private logs: ReadonlyArray<Log> = []
  /** The latest logs that were set aside. */
  private undone: ReadonlyArray<Log> = []
  private rules: RulesId = onlyBy(0)

  constructor(private readonly options: RaftStorageMemory.Options = {}) {}

  private get kept(): Log | undefined {
    return this.logs.find(({ use }) => isRelated(use, this.rules))
  }

  /** Simulates a power failure. See `RaftStorageMemory.Disk`. */
  crash(kept: number = 0): void {
    this.kept?.disk.crash(kept)
  }

  /** Replaces this disk's contents with the synced contents of another. */
  copyFrom({ logs }: GroupDisk): void {
    this.logs = logs.map((log) => ({ ...log, disk: log.disk.copy(this.options) }))
  }

  get waiting(): number {
    return this.kept?.disk.waiting ?? 0
  }

  /** Opens the disk for the next node that uses it. */
  open(): RaftGroupStorageService {
    const { options } = this
    const keep = (log: Omit<Log, "use">): void => {
      const { kept, logs, rules } = this
      this.logs = [{ ...log, use: openedBy(rules, kept?.use) }, ...logs.filter((one) => one !== kept)]
    }
    return {
      setAside: Effect.sync(() => {
        const log = this.kept!
        this.undone = [...this.undone, log].slice(-undoneMax)
        return { place: "memory", remove: Effect.sync(() => this.undone = this.undone.filter((one) => one !== log)) }
      }),
      earlier: Effect.succeed([]),
      last: Effect.map(Effect.serviceOption(CurrentGame), (game) => {
        if (Option.isSome(game)) this.rules = game.value.ordering === "committed" ? rulesOf(game.value) : onlyBy(0)
        const { kept } = this
        if (kept?.disk.stored == null) return null
        keep(kept)
        return { kept: kept.group, storage: kept.disk.open() }
      }),
      begin: Effect.fnUntraced(function*(group, first) {
        const disk = new RaftStorageMemory.Disk(options)
        const storage = disk.open()
        yield* storage.write([{ ...first, keepTo: 0 }])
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
  () => ({ ...new GroupDisk().open(), setAside: null })
)
