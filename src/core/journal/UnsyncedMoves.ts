/** The rooms whose clients wait for a sync that runs in the background. They stop waiting while syncs are slow. */
import type { RoomId } from "../../protocol/Ids.ts"

/** A write or sync that takes longer marks the disk as slow. */
export const patienceMs = 250
/** After two slow syncs in a row, the disk counts as slow for this long, so that play does not stall at each sync. */
const staysSlowMs = 1_000

/** For each room, the last seq that its clients may see before the sync. */
export type Limits = ReadonlyArray<readonly [RoomId, number]>

export class UnsyncedMoves {
  private written = new Map<RoomId, number>()
  private syncing = new Map<RoomId, number>()
  private syncingSinceMs = Infinity
  private wasSlow = false
  private slowUntilMs = -Infinity

  get isEmpty(): boolean {
    return this.written.size + this.syncing.size === 0
  }

  /** Call it once the write has finished. A sync that is already running does not cover it. */
  add(limits: Limits): void {
    for (const [room, seq] of limits) this.written.set(room, Math.min(seq, this.written.get(room) ?? Infinity))
  }

  beginSync(nowMs: number): void {
    ;[this.syncing, this.written, this.syncingSinceMs] = [this.written, new Map(), nowMs]
  }

  endSync(nowMs: number): void {
    const isSlow = nowMs - this.syncingSinceMs > patienceMs
    this.slowUntilMs = isSlow && this.wasSlow ? nowMs + staysSlowMs : -Infinity
    ;[this.wasSlow, this.syncingSinceMs] = [isSlow, Infinity]
    this.syncing.clear()
  }

  isSlow(nowMs: number): boolean {
    return nowMs < this.slowUntilMs || (!this.isEmpty && nowMs - this.syncingSinceMs > patienceMs)
  }

  limitOf(room: RoomId): number {
    return Math.min(this.syncing.get(room) ?? Infinity, this.written.get(room) ?? Infinity)
  }
}
