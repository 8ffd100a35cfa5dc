/** Reports a long copy of sleeping rooms, during which the node that is not the host gets no events. */
import { Effect } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { CopyStatus } from "../../../services/storage/Sleeping.ts"

/** Less than the time after which a node without events counts as stalled. */
const silentAfterMs = 1_500
const firstReportMs = 1_000
const reportEveryMs = 5_000

interface Copy {
  readonly peer: PeerId
  readonly mainSeq: number
  status: CopyStatus
  activeAtMs: number
  reportAtMs: number
  isReported: boolean
}

export class CopyProgress {
  /** The number of requests that this node is working on. */
  open = 0
  private copy: Copy | null = null

  constructor(private readonly nowMs: () => number) {}

  /** Whether a copy is under way, and the network is not holding it up. */
  get isMoving(): boolean {
    return this.copy !== null && (this.open > 0 || this.nowMs() - this.copy.activeAtMs < silentAfterMs)
  }

  /** Null unless a long copy is under way. */
  get status(): CopyStatus | null {
    return this.isMoving && this.copy!.isReported ? this.copy!.status : null
  }

  /** `mainSeq` is the position of this node's main room, for `look`. */
  begin(peer: PeerId, mainSeq = 0): void {
    const status = { copied: 0, left: null }
    const reportAtMs = this.nowMs() + firstReportMs
    this.copy = { peer, mainSeq, status, activeAtMs: -Infinity, reportAtMs, isReported: false }
  }

  /** Counts only between `begin` and `end`. */
  advance(rooms: number, left: number | null): Effect.Effect<void> {
    const { copy } = this
    const nowMs = this.nowMs()
    if (copy === null) return Effect.void
    const copied = copy.status.copied + rooms
    copy.status = { copied, left }
    copy.activeAtMs = nowMs
    if (copied === 0 || nowMs < copy.reportAtMs) return Effect.void
    copy.reportAtMs = nowMs + reportEveryMs
    copy.isReported = true
    const details = { peer: copy.peer, copied, ...(left !== null && { left }) }
    return Effect.annotateLogs(Effect.logInfo("copying sleeping rooms"), details)
  }

  end(): Effect.Effect<void> {
    const { copy } = this
    this.copy = null
    return copy?.isReported === true
      ? Effect.annotateLogs(Effect.logInfo("sleeping rooms copied"), { peer: copy.peer, copied: copy.status.copied })
      : Effect.void
  }

  /** A host does not announce the end of a copy. Its peer can tell from the events that follow. */
  look(mainSeq: number): Effect.Effect<void> {
    return mainSeq === this.copy?.mainSeq ? Effect.void : this.end()
  }
}
