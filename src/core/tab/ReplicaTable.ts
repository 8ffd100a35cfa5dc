/**
 * The replicas that a tab has heard. They announce themselves rarely, so silence alone means nothing: a replica is
 * forgotten only if it stays silent after a reason for doubt. Times are monotonic milliseconds.
 */
import type { Announcement } from "../../protocol/Discovery.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { membersMax } from "../../protocol/ReignRef.ts"
import { setBounded } from "../data/BoundedMap.ts"

/** Long enough for two roll calls. */
const answerWithinMs = 8_000

interface Entry {
  readonly announcement: Announcement
  readonly heardAtMs: number
  forgetAtMs: number
}

export class ReplicaTable {
  readonly entries = new Map<PeerId, Entry>()

  /** Returns whether a replica has entered, left or restarted. */
  hear(announcement: Announcement, nowMs: number): boolean {
    const { address, kind, light, peerId, port } = announcement
    const known = this.entries.get(peerId)?.announcement
    const isSameStart = known?.address === address && known.port === port
    if (kind === "bye") return isSameStart && this.entries.delete(peerId)
    if (light) return this.entries.delete(peerId)
    setBounded(this.entries, peerId, { announcement, heardAtMs: nowMs, forgetAtMs: Infinity }, 2 * membersMax)
    return !isSameStart
  }

  /** The replica has been asked to answer, or has lost its link. */
  doubt(peerId: PeerId, nowMs: number): void {
    const entry = this.entries.get(peerId)
    if (entry !== undefined) entry.forgetAtMs = Math.min(entry.forgetAtMs, nowMs + answerWithinMs)
  }

  /** Returns whether a replica was forgotten. */
  expire(isLinked: (peerId: PeerId) => boolean, nowMs: number): boolean {
    const { size } = this.entries
    for (const [peerId, entry] of this.entries) {
      if (isLinked(peerId)) entry.forgetAtMs = Infinity
      else if (entry.forgetAtMs <= nowMs) this.entries.delete(peerId)
    }
    return this.entries.size < size
  }

  get dueAtMs(): number {
    return Math.min(...Array.from(this.entries.values(), ({ forgetAtMs }) => forgetAtMs))
  }
}
