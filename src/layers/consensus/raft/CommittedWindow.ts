/** A bounded buffer of recently committed commands, which each reader consumes at its own pace. */
import { Chunk, Effect, Option, Stream } from "effect"
import { type Committed, RaftLogError } from "../../../services/consensus/RaftLog.ts"
import { headerBytes } from "./Command.ts"

/** Maximum items per chunk. */
const chunkMax = 1_024

export class CommittedWindow {
  /** Most commands are never read, so they are kept as columns of objects that exist anyway. */
  private readonly indexes: Array<number> = []
  private readonly entries: Array<Uint8Array | Committed> = []
  private readonly results: Array<Uint8Array | null> = []
  private bytes = 0
  /** Number of items dropped so far. */
  private base = 0
  /** Log index of the last dropped item. */
  private droppedIndex = -1
  /** Opens when an item is added or the window ends. */
  private readonly news = Effect.unsafeMakeLatch(false)
  private error: RaftLogError | null = null

  constructor(private readonly itemsMax: number, private readonly bytesMax: number) {}

  add(item: Committed): void {
    this.push(item.index, item, null)
  }

  /** Like `add`, for a command as it is in the log, with its header. */
  addEntry(index: number, entry: Uint8Array, result: Uint8Array): void {
    this.push(index, entry, result)
  }

  private push(index: number, entry: Uint8Array | Committed, result: Uint8Array | null): void {
    const { entries, indexes, results } = this
    indexes.push(index)
    entries.push(entry)
    results.push(result)
    this.bytes += sizeOf(entry, result)
    // Drop a quarter at a time, because each drop shifts the remaining items.
    if (indexes.length <= this.itemsMax && this.bytes <= this.bytesMax) return
    const count = Math.max(1, indexes.length >>> 2)
    for (let at = 0; at < count; at++) this.bytes -= sizeOf(entries[at]!, results[at]!)
    this.base += count
    this.droppedIndex = indexes[count - 1]!
    for (const column of [indexes, entries, results]) column.splice(0, count)
  }

  /** Wakes the readers. */
  flush(): void {
    this.news.unsafeOpen()
  }

  end(error: RaftLogError): void {
    this.error = error
    this.flush()
  }

  stream(from: number): Stream.Stream<Committed, RaftLogError> {
    return Stream.suspend(() => {
      if (from <= this.droppedIndex) return Stream.fail(compacted)
      let position = this.base + this.indexes.findIndex((index) => index >= from)
      if (position < this.base) position = this.base + this.indexes.length
      const pull: Effect.Effect<Chunk.Chunk<Committed>, Option.Option<RaftLogError>> = Effect.suspend(() => {
        if (position < this.base) return Effect.fail(Option.some(compacted))
        const start = position - this.base
        const items = this.indexes.slice(start, start + chunkMax).map((index, at) => this.itemAt(start + at, index))
        if (items.length === 0) {
          if (this.error !== null) return Effect.fail(Option.some(this.error))
          this.news.unsafeClose()
          return Effect.zipRight(this.news.await, pull)
        }
        position += items.length
        return Effect.succeed(Chunk.unsafeFromArray(items.filter(({ index }) => index >= from)))
      })
      return Stream.repeatEffectChunkOption(pull)
    })
  }

  private itemAt(at: number, index: number): Committed {
    const entry = this.entries[at]!
    return "_tag" in entry
      ? entry
      : { _tag: "command", index, command: entry.subarray(headerBytes), result: this.results[at]! }
  }
}

const sizeOf = (entry: Uint8Array | Committed, result: Uint8Array | null): number => {
  if (!("_tag" in entry)) return entry.length - headerBytes + result!.length + 32
  return entry._tag === "command" ? entry.command.length + entry.result.length + 32 : 32
}

const compacted = new RaftLogError({
  reason: "compacted",
  detail: "the requested entries were compacted: read the state and continue from its index"
})
