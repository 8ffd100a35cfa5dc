/**
 * The deletions that a node knows of. Two nodes that exchange theirs get the same set, in whatever order they do so. A
 * deletion names a match and not a position in its log, because a node that has missed it may have played on.
 */
import { bucketCount, type Deletion, type MatchRef, perBucketMax } from "../../../protocol/Deletion.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { hash } from "../../data/StateHash.ts"

export const keyOf = ({ number, room, seed }: Deletion): string => `${number} ${seed ?? "-"} ${room}`

const isOlder = (a: Deletion, b: Deletion): boolean => a.number === b.number ? keyOf(a) < keyOf(b) : a.number < b.number

export class DeletionSet {
  readonly hashes: Array<number> = Array.from({ length: bucketCount }, () => 0)
  /** Each is ordered from the oldest to the newest. */
  readonly buckets: ReadonlyArray<Array<Deletion>> = Array.from({ length: bucketCount }, () => [])
  nextNumber = 1
  size = 0
  private readonly byRoom = new Map<RoomId, Set<Deletion>>()

  /** One hash of the whole set. */
  get digest(): number {
    return this.hashes.reduce((all, one) => (all ^ one) >>> 0)
  }

  /** A copy without a seed never counts as deleted, because it may be that of a later match. */
  readonly has = ({ room, seed }: MatchRef): boolean =>
    seed !== undefined && [...this.byRoom.get(room) ?? []].some((one) => one.seed === seed)

  /** Returns whether the deletion is news. */
  add(deletion: Deletion): boolean {
    const key = keyOf(deletion)
    const { number, room } = deletion
    const bucket = this.buckets[hash(key) % bucketCount]!
    const at = 1 + bucket.findLastIndex((one) => !isOlder(deletion, one))
    if (at === 0 ? bucket.length >= perBucketMax : keyOf(bucket[at - 1]!) === key) return false
    bucket.splice(at, 0, deletion)
    this.byRoom.set(room, (this.byRoom.get(room) ?? new Set<Deletion>()).add(deletion))
    this.nextNumber = Math.max(this.nextNumber, number + 1)
    this.count(deletion, 1)
    if (bucket.length > perBucketMax) this.forget(bucket.shift()!)
    return true
  }

  private forget(deletion: Deletion): void {
    const all = this.byRoom.get(deletion.room)!
    if (all.delete(deletion) && all.size === 0) this.byRoom.delete(deletion.room)
    this.count(deletion, -1)
  }

  private count(deletion: Deletion, change: 1 | -1): void {
    const own = hash(keyOf(deletion))
    this.hashes[own % bucketCount] = (this.hashes[own % bucketCount]! ^ own) >>> 0
    this.size += change
  }
}
