/**
 * After each commit, a leader sends an append without entries so that its followers can apply it. Under steady load
 * these notices and their answers are half of all messages, although the next append has the same news. A busy leader
 * therefore holds them back until that append or the next tick. To Raft, that is only a delayed or lost message.
 */
import type { Envelope } from "../../../core/raft/Output.ts"
import type { PeerId } from "../../../protocol/Ids.ts"

/** A leader is busy once its commits exceed `calmPerTick` per tick by a total of `busyFrom`. */
const calmPerTick = 2
const busyFrom = 16
/** A follower's own proposal or read waits for the notice, so its notices are not held for this many ticks. */
const awaitedTicks = 67

export class CommitNotices {
  private readonly held = new Map<PeerId, Envelope>()
  /** For each follower that has made a request, the ticks for which its notices are still not held. */
  private readonly awaited = new Map<PeerId, number>()
  private commit = 0
  private excess = 0

  /** Call when a follower forwards a proposal or a read. Returns its held notice, to be sent now. */
  requested(from: PeerId): Envelope | undefined {
    const notice = this.held.get(from)
    this.held.delete(from)
    this.awaited.set(from, awaitedTicks)
    return notice
  }

  /** Call with each outgoing message. Returns true if it must not be sent now. */
  holds(envelope: Envelope): boolean {
    const { message, to } = envelope
    if (message._tag !== "append") return false
    if (message.commit > this.commit) this.excess = Math.min(this.excess + 1, 2 * busyFrom)
    this.commit = message.commit
    const isHeld = message.entries.length === 0 && this.excess >= busyFrom && !this.awaited.has(to)
    if (isHeld) this.held.set(to, envelope)
    else this.held.delete(to)
    return isHeld
  }

  /** Returns the held notices, to be sent now. */
  tick(): ReadonlyArray<Envelope> {
    this.excess = Math.max(0, this.excess - calmPerTick)
    for (const [peer, ticks] of this.awaited) {
      if (ticks > 1) this.awaited.set(peer, ticks - 1)
      else this.awaited.delete(peer)
    }
    const notices = [...this.held.values()]
    this.held.clear()
    return notices
  }
}
