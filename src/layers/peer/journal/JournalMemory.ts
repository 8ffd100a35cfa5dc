/**
 * `Journal` in memory, with the same files as on disk. They outlive the node for as long as their `MemoryDisk` exists.
 */
import { Clock, Effect, Layer } from "effect"
import type { JournalError } from "../../../services/storage/Journal.ts"
import type { Disk } from "./Disk.ts"
import * as JournalOver from "./JournalOver.ts"

export interface MemoryFile {
  /** One entry per write. */
  writes: Array<Uint8Array>
  /** How many writes survive a power cut. Null if even the file's name may be lost. */
  synced: number | null
  atMs: number
}

/** Effects that run before each write and sync, to inject delays and failures. */
export type Delays = Readonly<Record<"write" | "sync", Effect.Effect<void, JournalError>>>

const sizeOf = (writes: ReadonlyArray<Uint8Array>): number => writes.reduce((sum, { length }) => sum + length, 0)

export class MemoryDisk implements Disk {
  readonly place = "memory"
  readonly files = new Map<string, MemoryFile>()

  constructor(private readonly delays: Delays = { write: Effect.void, sync: Effect.void }) {}

  readonly list = Effect.sync(() =>
    Array.from(this.files, ([name, { atMs, writes }]) => ({ name, bytes: sizeOf(writes), atMs }))
  )

  readonly read = (name: string) => Effect.sync((): Uint8Array => Buffer.concat(this.files.get(name)?.writes ?? []))

  readonly append = (name: string, bytes: Uint8Array) =>
    Effect.map(this.delays.write, () => {
      const file = this.files.get(name)
      if (file === undefined) this.files.set(name, { writes: [bytes], synced: null, atMs: 0 })
      else file.writes.push(bytes)
    })

  readonly sync = (name: string) =>
    Effect.suspend(() => {
      const file = this.files.get(name)
      if (file === undefined) return Effect.void
      const { length } = file.writes
      return Effect.map(this.delays.sync, () => void (file.synced = Math.max(file.synced ?? 0, length)))
    })

  readonly close = (name: string) =>
    Effect.map(Clock.currentTimeMillis, (atMs) => void Object.assign(this.files.get(name) ?? {}, { atMs }))

  readonly remove = (name: string) => Effect.sync(() => void this.files.delete(name))

  /**
   * Simulates a power cut. `survivors` maps a file's number of unsynced bytes to the number that survive (default:
   * none).
   */
  cutPower(survivors: (unsynced: number) => number = () => 0): void {
    for (const [name, file] of this.files) {
      const rest = Buffer.concat(file.writes.splice(file.synced ?? 0))
      const left = rest.length === 0 ? 0 : survivors(rest.length)
      if (left > 0) file.writes.push(rest.subarray(0, left))
      else if (file.synced === null) this.files.delete(name)
      file.synced = file.writes.length
    }
  }
}

/** Uses a fresh `MemoryDisk` unless `disk` is given. */
export const layer = (options: JournalOver.Options & { readonly disk?: MemoryDisk | undefined } = {}) =>
  Layer.orDie(Layer.suspend(() => JournalOver.layer(options.disk ?? new MemoryDisk(), options)))
