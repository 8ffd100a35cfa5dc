/** A node's deletions, in one file beside its journal. Each has a line, and gets another once its bytes are gone. */
import { Effect, Option, Schema } from "effect"
import { DeletionSet, keyOf } from "../../../core/replication/replica/DeletionSet.ts"
import { Deletion } from "../../../protocol/Deletion.ts"
import { appendSynced, type Disk, replace } from "../journal/Disk.ts"
import { tagOf } from "../journal/Owner.ts"

const Line = Schema.Struct({ ...Deletion.fields, isSwept: Schema.Boolean })
const decode = Schema.decodeOption(Schema.parseJson(Line))

export type DeletionFile = Effect.Effect.Success<ReturnType<typeof open>>

/** Without a disk, the deletions last as long as the process, and so do the rooms. */
export const open = Effect.fnUntraced(function*(disk: Disk | null, cluster: string) {
  const name = `cluster-${tagOf({ cluster, peerId: null })}.deleted`
  const set = new DeletionSet()
  const unswept = new Map<string, Deletion>()
  const found = disk === null ? [] : new TextDecoder().decode(yield* disk.read(name)).split("\n").slice(1)
  let lines = found.length
  let invalid = 0
  for (const line of found.map((text) => decode(text))) {
    if (Option.isNone(line)) invalid++
    else {
      const { isSwept, ...deletion } = line.value
      set.add(deletion)
      if (isSwept) unswept.delete(keyOf(deletion))
      else unswept.set(keyOf(deletion), deletion)
    }
  }
  if (invalid > 0) {
    const warning = Effect.logWarning("records of deleted rooms are unreadable, and only peers can supply them")
    yield* Effect.annotateLogs(warning, { file: name, records: invalid })
  }

  const unwritten: Array<Deletion> = []
  /** A line starts with its break, so that a torn one does not spoil the next. */
  const encode = (deletions: ReadonlyArray<Deletion>): Uint8Array =>
    new TextEncoder().encode(
      deletions.map((one) => `\n${JSON.stringify({ ...one, isSwept: !unswept.has(keyOf(one)) })}`).join("")
    )

  const write = Effect.gen(function*() {
    const { length } = unwritten
    if (disk !== null && length > 0) {
      const all = invalid > 0 || lines > 3 * set.size ? set.buckets.flat() : null
      yield* all === null ? appendSynced(disk, name, encode(unwritten)) : replace(disk, name, encode(all))
      lines = all?.length ?? lines + length
      invalid = 0
    }
    unwritten.splice(0, length)
  })

  return {
    set,
    /** The deletions whose bytes may still be on this node. */
    unswept: (): ReadonlyArray<Deletion> => [...unswept.values()],
    /** Returns whether the deletion is news. */
    add: (deletion: Deletion): boolean => {
      if (!set.add(deletion)) return false
      unswept.set(keyOf(deletion), deletion)
      unwritten.push(deletion)
      return true
    },
    swept: (deletion: Deletion): void => void (unswept.delete(keyOf(deletion)) && unwritten.push(deletion)),
    /** Makes all changes so far durable. */
    flush: Effect.unsafeMakeSemaphore(1).withPermits(1)(Effect.uninterruptible(write))
  }
})
