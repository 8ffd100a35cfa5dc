/**
 * Stores the index, as one segment for each bucket. It is only a cache: a room's file never changes, so an entry is true
 * for as long as the file that it names exists. Start-up drops the other entries, and reads the files that have none. No
 * write therefore has to wait for the index, and a crash, an older release or a restored backup only makes a start slower.
 */
import { Effect } from "effect"
import { damagedHash, type IndexEntry } from "../../../core/storage/sleep/IndexEntry.ts"
import * as IndexSegment from "../../../core/storage/sleep/IndexSegment.ts"
import { bucketOf, type SleeperIndex } from "../../../core/storage/sleep/SleeperIndex.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { bucketCount } from "../../../protocol/Sleeper.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"
import { appendSynced, type Disk } from "../journal/Disk.ts"

export const saveEveryMs = 5_000
/** Fewer files than this are quicker to read at start-up than to index. */
const changesMin = 64
/** Each change rewrites a whole segment, so most of them wait for this many saves. */
const savesPerCheckpoint = 6
const segmentsAtOnce = 4

const nameOf = (bucket: number): string => `${bucket}.index`

export class IndexFiles {
  /** The buckets that may have a segment on the disk. */
  private readonly present = new Set<number>()
  private readonly outdated = new Set<number>()
  /** The buckets whose segments may name the accounts of a room that is gone, or vouch for a damaged file. */
  private readonly urgent = new Set<number>()
  private changes = 0
  private savesLeft = 0

  constructor(private readonly disk: Disk, private readonly index: SleeperIndex) {}

  /** Returns each bucket's entries that are usable and name one of `unread`, and takes their files out of that set. */
  load(unread: Set<string>, isUsable: (entry: IndexEntry) => boolean) {
    const load = Effect.fnUntraced(function*(files: IndexFiles, bucket: number) {
      if (!unread.delete(nameOf(bucket))) return []
      files.present.add(bucket)
      const all = yield* Effect.orElseSucceed(
        Effect.map(files.disk.read(nameOf(bucket)), IndexSegment.decode),
        () => null
      )
      const entries =
        all?.filter((entry) => bucketOf(entry.room) === bucket && isUsable(entry) && unread.delete(entry.file!)) ?? []
      if (entries.length !== all?.length) files.urgent.add(bucket)
      return entries
    })
    return Effect.all(Array.from({ length: bucketCount }, (_, bucket) => load(this, bucket)), {
      concurrency: segmentsAtOnce
    })
  }

  /** Call it after the room's entry has changed. */
  changed(room: RoomId, isUrgent: boolean): void {
    const bucket = bucketOf(room)
    this.changes++
    this.outdated.add(bucket)
    if (isUrgent && this.present.has(bucket)) this.urgent.add(bucket)
  }

  /** Call it every `saveEveryMs`, from one fiber. */
  readonly save: Effect.Effect<void, JournalError> = Effect.gen(this, function*() {
    yield* this.writeAll(this.urgent)
    if (--this.savesLeft > 0 || this.changes < changesMin) return
    const { changes } = this
    this.savesLeft = savesPerCheckpoint
    yield* this.writeAll(this.outdated)
    this.changes -= changes
  })

  /** Tries every bucket, because a full disk still lets it remove their old segments. */
  private writeAll(buckets: ReadonlySet<number>): Effect.Effect<void, JournalError> {
    return Effect.validateAll([...buckets], (bucket) => this.write(bucket), {
      concurrency: segmentsAtOnce,
      discard: true
    }).pipe(
      Effect.mapError(([first]) => first)
    )
  }

  private write(bucket: number): Effect.Effect<void, JournalError> {
    return Effect.gen(this, function*() {
      yield* this.disk.remove(nameOf(bucket))
      for (const buckets of [this.present, this.outdated, this.urgent]) buckets.delete(bucket)
      const entries = this.index.entriesIn(bucket).filter(({ file }) => file !== null)
        .map((entry) => this.index.damaged.has(entry.room) ? { ...entry, hash: damagedHash } : entry)
      if (entries.length === 0) return
      this.present.add(bucket)
      yield* appendSynced(this.disk, nameOf(bucket), IndexSegment.encode(entries))
    }).pipe(Effect.tapError(() => Effect.sync(() => this.outdated.add(bucket))))
  }
}
