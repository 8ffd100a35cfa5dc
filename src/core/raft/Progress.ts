/**
 * A leader's record of a follower's log (Raft paper, figure 2: nextIndex and matchIndex). In `probe` mode it sends one
 * append at a time to find where the logs diverge. In `replicate` mode it pipelines appends (dissertation, 10.2.1). In
 * `snapshot` mode it sends none.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { type Configuration, members } from "./Configuration.ts"
import { InFlight } from "./InFlight.ts"
import type { Options } from "./Options.ts"

export type Mode = "probe" | "replicate" | "snapshot"

export class Progress {
  mode: Mode = "probe"
  match = 0
  /** The index of the next entry to send. Always above `match`. */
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
