/**
 * Detects overloaded nodes from their heartbeat rate. A node that sends under half of its heartbeats for 10 consecutive
 * seconds is too slow to host, until it sends most of them over 3 s. A node that sends none is paused, not slow.
 */
import type { PeerId } from "../../../protocol/Ids.ts"

const spanMs = 1_000
const slowShare = 0.5
const slowSpansMin = 10
/** Windows' timers fire every 15.6 ms, which stretches a 50 ms interval to as much as 66 ms: a share of 0.76. */
const wellShare = 0.7
/** Recovery is judged over several seconds, because a slow observer receives heartbeats late. */
const wellSpans = 3

interface Pace {
  /** The node's heartbeat count at the recent checks, oldest first. */
  readonly sent: ReadonlyArray<number>
  readonly slowSpans: number
  readonly isTooSlow: boolean
  /** Whether its rate was normal over the recent checks. */
  readonly isWell: boolean
}

export class TooSlow {
  private paces: ReadonlyMap<PeerId, Pace> = new Map()
  private looks: ReadonlyArray<number> = []

  constructor(private readonly beatEveryMs: number) {}

  get nodes(): ReadonlyArray<PeerId> {
    return Array.from(this.paces).filter(([, { isTooSlow }]) => isTooSlow).map(([id]) => id)
  }

  /** The nodes that run at the normal rate. A node can be neither well nor too slow. */
  get well(): ReadonlyArray<PeerId> {
    return Array.from(this.paces).filter(([, { isWell }]) => isWell).map(([id]) => id)
  }

  /**
   * `now` is monotonic time in milliseconds, including this node's pauses. `sent` returns each node's heartbeat count.
   */
  look(now: number, sent: () => ReadonlyMap<PeerId, number>): void {
    if (now - (this.looks.at(-1) ?? -Infinity) < spanMs) return
    this.looks = [...this.looks.slice(-wellSpans), now]
    this.paces = new Map(Array.from(sent(), ([id, count]) => [id, this.next(this.paces.get(id), count)]))
  }

  /** Call instead of `look` while nodes may be slow on purpose. Each keeps its verdict until it is measured again. */
  pause(): void {
    this.looks = []
    this.paces = new Map(Array.from(this.paces, ([id, pace]) => [id, { ...pace, sent: [], slowSpans: 0 }]))
  }

  private next(before: Pace | undefined, count: number): Pace {
    if (before === undefined) return { sent: [count], slowSpans: 0, isTooSlow: false, isWell: false }
    if (before.sent.length === 0) return { ...before, sent: [count] }
    const sent = [...before.sent.slice(-wellSpans), count]
    const share = (spans: number): number =>
      (count - sent.at(-1 - spans)!) * this.beatEveryMs / (this.looks.at(-1)! - this.looks.at(-1 - spans)!)
    const slowSpans = share(1) > 0 && share(1) < slowShare ? before.slowSpans + 1 : 0
    const isWell = sent.length > wellSpans ? share(wellSpans) >= wellShare : before.isWell
    return { sent, slowSpans, isTooSlow: slowSpans >= slowSpansMin || (before.isTooSlow && !isWell), isWell }
  }
}
