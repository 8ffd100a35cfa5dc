/**
 * Reads waiting for a majority to confirm that the leader still leads (dissertation, 6.4). They are batched in rounds:
 * reads that arrive during one round join the next, so any number of them costs one exchange of heartbeats.
 */
import type { PeerId } from "../../protocol/Ids.ts"

export interface Asked {
  /** The follower that asked, or null for this node's own read. */
  readonly from: PeerId | null
  readonly id: number
}

export class Reads {
  private waiting: Array<Asked> = []
  private asked: ReadonlyArray<Asked> = []
  /** The commit index when the current round began, which is all that its reads must see. */
  private index = 0
  /** The number of the current or most recent round. */
  newest = 0

  constructor(private readonly max: number) {}

  get isUnderWay(): boolean {
    return this.asked.length > 0
  }

  /** Queues a read. Returns false if too many are pending. */
  ask(read: Asked): boolean {
    if (this.waiting.length + this.asked.length >= this.max) return false
    this.waiting.push(read)
    return true
  }

  /** Starts a round if reads are waiting and none is in progress. */
  begin(commit: number): boolean {
    if (this.isUnderWay || this.waiting.length === 0) return false
    this.asked = this.waiting
    this.waiting = []
    this.index = commit
    this.newest++
    return true
  }

  /** Records that a quorum has confirmed `round`. Returns the reads that this settles, and their read index. */
  confirmed(round: number): { readonly reads: ReadonlyArray<Asked>; readonly index: number } {
    if (round < this.newest) return { reads: [], index: 0 }
    const reads = this.asked
    this.asked = []
    return { reads, index: this.index }
  }

  /** Removes and returns all reads, when the leader steps down. */
  drop(): ReadonlyArray<Asked> {
    const all = [...this.asked, ...this.waiting]
    this.asked = []
    this.waiting = []
    return all
  }
}
