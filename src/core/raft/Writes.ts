/**
 * Tracks pending disk writes and the messages that wait for them. Several writes may be in progress, and they complete
 * in order. A message that makes a promise waits until the state behind it is on disk (Raft paper, 5.1 and figure 2),
 * whereas a leader sends entries in parallel with its own write (dissertation, 10.2.1).
 */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Entry, HardState, Snapshot } from "./Entry.ts"
import type { Log } from "./Log.ts"
import type { Envelope, Write } from "./Output.ts"

/** The maximum number of writes in progress. Further changes are batched into a later write. */
const writesMax = 256
/** The maximum number of messages waiting for a write. Older ones are dropped, which Raft treats as network loss. */
const waitingMax = 4_096

interface UnderWay {
  readonly number: number
  /** The index up to which the disk will match the in-memory log after this write. */
  lastIndex: number
  readonly snapshotIndex: number
  readonly term: number
  readonly vote: PeerId | null
  /** Null if this write has no hard state. */
  readonly commit: number | null
}

export class Writes {
  private number = 0
  private underWay: Array<UnderWay> = []
  private waiting: Array<Envelope> = []
  private hardChanged = false
  private snapshot: Snapshot | null = null
  /** The log up to here is on disk or being written. */
  private handed: number
  /** The index up to which the disk matches the in-memory log, so never beyond that log's end. */
  lastIndex: number
  /** The index of the latest snapshot on disk. */
  snapshotIndex: number
  /** The term on disk, which is at most the node's. `vote` is the vote on disk. */
  term: number
  vote: PeerId | null
  /** The commit index on disk. */
  commit: number

  constructor({ commit, term, vote }: HardState, log: Log) {
    this.handed = log.lastIndex
    this.lastIndex = log.lastIndex
    this.snapshotIndex = log.snapshot.index
    this.term = term
    this.vote = vote
    this.commit = commit
  }

  /** Whether everything is on disk, given the log's last index. */
  isSettled(lastIndex: number): boolean {
    return this.underWay.length === 0 && !this.hasNews(lastIndex)
  }

  hardStateChanged(): void {
    this.hardChanged = true
  }

  /** Records that the log was truncated after `index`, so anything written beyond it no longer counts. */
  truncated(index: number): void {
    this.handed = Math.min(this.handed, index)
    this.lastIndex = Math.min(this.lastIndex, index)
    for (const write of this.underWay) write.lastIndex = Math.min(write.lastIndex, index)
  }

  /** Schedules a locally created snapshot for writing. */
  compacted(snapshot: Snapshot): void {
    this.snapshot = snapshot
  }

  /** Schedules a leader's snapshot, which replaces the whole log. `commit` is the previous commit index. */
  restored(snapshot: Snapshot, commit: number): void {
    this.truncated(commit)
    this.handed = snapshot.index
    this.snapshot = snapshot
  }

  /** Holds a message until all current state is on disk. */
  defer(envelope: Envelope): void {
    if (this.waiting.length === waitingMax) this.waiting.shift()
    this.waiting.push(envelope)
  }

  /** The next write, or null if there are no changes or waiting messages, or too many writes are in progress. */
  take(hardState: HardState, log: Log): Write | null {
    const news = this.hasNews(log.lastIndex)
    if ((!news && this.waiting.length === 0) || this.underWay.length >= writesMax) return null
    const entries: ReadonlyArray<Entry> = this.handed < log.lastIndex
      ? log.slice(this.handed + 1, Infinity, Infinity)
      : []
    const write: Write = {
      number: ++this.number,
      hardState: news ? hardState : null,
      snapshot: this.snapshot,
      keepTo: this.handed,
      entries,
      messages: this.waiting
    }
    this.underWay.push({
      number: write.number,
      lastIndex: log.lastIndex,
      snapshotIndex: this.snapshot?.index ?? 0,
      term: hardState.term,
      vote: hardState.vote,
      commit: news ? hardState.commit : null
    })
    this.handed = log.lastIndex
    this.hardChanged = false
    this.snapshot = null
    this.waiting = []
    return write
  }

  /** Records that this write and all earlier ones are on disk. */
  done(number: number): void {
    while (this.underWay.length > 0 && this.underWay[0]!.number <= number) {
      const { commit, lastIndex, snapshotIndex, term, vote } = this.underWay.shift()!
      this.lastIndex = Math.max(this.lastIndex, lastIndex)
      this.snapshotIndex = Math.max(this.snapshotIndex, snapshotIndex)
      this.term = term
      this.vote = vote
      this.commit = commit ?? this.commit
    }
  }

  private hasNews(lastIndex: number): boolean {
    return this.hardChanged || this.snapshot !== null || this.handed < lastIndex
  }
}
