/**
 * A leader's record of a follower's log (Raft paper, figure 2: nextIndex and matchIndex). In `probe` mode it sends one
 * append at a time to find where the logs diverge. In `replicate` mode it pipelines appends (dissertation, 10.2.1). In
 * `snapshot` mode it sends none.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { type Configuration, members } from "./Configuration.ts"
import type { Options } from "./Options.ts"

/**
 * The window of unacknowledged appends to a follower, bounded in messages and bytes. Everything sent after a lost
 * append is wasted, so a loss halves the window and each acknowledged append grows it by one.
 */
class InFlight {
  private appends: Array<{ readonly last: number; readonly bytes: number }> = []
  private bytes = 0
  private window: number

  constructor(private readonly messagesMax: number, private readonly bytesMax: number) {
    this.window = messagesMax
  }

  /** Whether the window is full. The last append may exceed the byte limit. */
  get isFull(): boolean {
    return this.appends.length >= this.window || this.bytes >= this.bytesMax
  }

  /** `last` is the index of the append's last entry. */
  add(last: number, bytes: number): void {
    this.appends.push({ last, bytes })
    this.bytes += bytes
  }

  /** Frees the appends that the follower has acknowledged up to `index`. */
  freeTo(index: number): void {
    while (this.appends.length > 0 && this.appends[0]!.last <= index) {
      this.bytes -= this.appends.shift()!.bytes
      this.window = Math.min(this.messagesMax, this.window + 1)
    }
  }

  lost(): void {
    this.window = Math.max(1, this.window >> 1)
  }

  clear(): void {
    this.appends = []
    this.bytes = 0
  }
}

export type Mode = "probe" | "replicate" | "snapshot"

export class Progress {
  mode: Mode = "probe"
  /** The follower's log is known to match the leader's up to here. */
  match = 0
  /**
   * The index of the next entry to send. Always above `match`, and at most one beyond the leader's last entry. The leader's
   * record of itself does not use it.
   */
  next: number
  /** Whether the follower has responded since the last quorum check. `wasActive` covers the period before. */
  active = true
  private wasActive = true
  /** Whether a probe is in flight. */
  paused = false
  /** Whether to send an append even without new entries, because earlier ones may have been lost. */
  due = false
  /** The highest commit index sent to it in an append. */
  toldCommit = 0
  /** The latest round of reads that it has confirmed. */
  round = 0
  /** The ticks since its snapshot transfer last made progress. */
  snapshotTicks = 0
  /** For a removed member, the ticks since its removal was committed. */
  outTicks = 0
  readonly inFlight: InFlight

  constructor(next: number, options: Pick<Options, "inFlightMessagesMax" | "inFlightBytesMax">) {
    this.next = next
    this.inFlight = new InFlight(options.inFlightMessagesMax, options.inFlightBytesMax)
  }

  get isThere(): boolean {
    return this.active || this.wasActive
  }

  counted(): void {
    this.wasActive = this.active
    this.active = false
  }

  /** The last index that it is expected to have, counting a snapshot in flight. */
  get reaches(): number {
    return this.mode === "snapshot" ? this.next - 1 : this.match
  }

  /** Starts probing at `next`, which defaults to just after the last known match. */
  probe(next = this.match + 1): void {
    this.mode = "probe"
    this.next = next
    this.paused = false
    this.toldCommit = 0
    this.inFlight.clear()
  }

  /** Records that the snapshot at `index` is being sent. */
  sendsSnapshot(index: number): void {
    this.mode = "snapshot"
    this.next = index + 1
    this.snapshotTicks = 0
    this.inFlight.clear()
  }

  /** Records an append that ends at `last`. It may carry only a commit index and no entries. */
  sent(last: number, entries: number, bytes: number): void {
    this.due = false
    if (this.mode === "probe") this.paused = true
    else if (entries > 0) {
      this.next = last + 1
      this.inFlight.add(last, bytes)
    }
  }

  /**
   * Records that the follower has everything up to `match`, and returns whether that is new. `firstIndex` is the first
   * entry that the leader can still send.
   */
  accepted(match: number, firstIndex: number): boolean {
    const news = match > this.match
    this.match = Math.max(this.match, match)
    this.next = Math.max(this.next, this.match + 1)
    if (this.mode === "replicate") this.inFlight.freeTo(match)
    else if (this.mode === "probe" || this.match + 1 >= firstIndex) {
      this.probe()
      this.mode = "replicate"
    }
    return news
  }

  /** Records that the follower lacks `index` and may match up to `agreed`. Stale rejections are ignored. */
  rejected(index: number, agreed: number): void {
    // A follower that runs from a copied or restored directory can lack entries that it has acknowledged.
    if (index === this.match) this.match = 0
    if (this.mode === "replicate" && index > this.match) {
      this.inFlight.lost()
      this.probe(Math.max(this.match, Math.min(index - 1, agreed)) + 1)
    } else if (this.mode === "probe" && index === this.next - 1) {
      this.next = Math.max(Math.min(index, agreed + 1), this.match + 1)
      this.paused = false
    }
  }
}

/**
 * Updates the progress table to match a configuration. Existing members keep their state, and new ones are probed at
 * `next`.
 */
export const follow = (
  table: Map<PeerId, Progress>,
  configuration: Configuration,
  next: number,
  options: Pick<Options, "inFlightMessagesMax" | "inFlightBytesMax">
): void => {
  const now = members(configuration)
  for (const node of table.keys()) if (!now.has(node)) table.delete(node)
  for (const node of now) if (!table.has(node)) table.set(node, new Progress(Math.max(1, next), options))
}
