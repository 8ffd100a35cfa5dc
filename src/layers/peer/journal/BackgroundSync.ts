/**
 * Syncs the journal beside its writer, so that a slow sync delays only the rooms that have a move in it. All moves that are
 * written during one sync share the next.
 */
import { Effect } from "effect"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"
import { inOrder } from "../../network/queues/HandleEach.ts"

/** A sync starts this often, which leaves it 20 of the promised 100 ms to finish. */
const syncEveryMs = 80
/** If more effects than this wait for one write or sync, the oldest is dropped. */
export const deferredMax = 1_024

type Task = Effect.Effect<unknown, JournalError>

/** For each room, the last seq that its clients may see before the sync. */
export type Limits = ReadonlyArray<readonly [RoomId, number]>

/** What waits for one sync. */
class Waiting {
  readonly limits = new Map<RoomId, number>()
  readonly effects: Array<Effect.Effect<unknown>> = []

  hold(limits: Iterable<readonly [RoomId, number]>): void {
    for (const [room, seq] of limits) this.limits.set(room, Math.min(seq, this.limits.get(room) ?? Infinity))
  }

  defer(effect: Effect.Effect<unknown>): void {
    if (this.effects.push(effect) > deferredMax) this.effects.shift()
  }
}

export class BackgroundSync {
  /** When the sync that a move is waiting for began. */
  awaitedSinceMs: number | null = null
  /** How long the last such sync took. */
  lastMs = 0
  /** What the sync in flight covers, or the one that has failed. Only a sync that succeeds releases it. */
  private running = new Waiting()
  /** What was written after that sync began. A room is shown only up to the lower of its limits in the two. */
  private next = new Waiting()
  private readonly unsynced = Effect.unsafeMakeLatch(false)
  private readonly due = Effect.unsafeMakeLatch(false)

  /** Unless it `isPeriodic`, only moves cause a sync. `notify` runs when clients may see more. */
  constructor(
    private readonly isPeriodic: boolean,
    private readonly nowMs: () => number,
    private readonly notify: Effect.Effect<unknown>
  ) {}

  /** Call it once a write has finished. A sync that is already running does not cover it. */
  written(limits: Limits): void {
    this.next.hold(limits)
    if (limits.length > 0) this.due.unsafeOpen()
    if (limits.length > 0 || this.isPeriodic) this.unsynced.unsafeOpen()
  }

  keptUpTo(room: RoomId): number {
    return Math.min(this.running.limits.get(room) ?? Infinity, this.next.limits.get(room) ?? Infinity)
  }

  /** Runs the effect once the moves that are written so far are synced, and returns immediately. */
  onceSynced(effect: Effect.Effect<unknown>): Effect.Effect<unknown> {
    const sync = this.next.limits.size > 0 ? this.next : this.running
    if (sync.limits.size === 0) return effect
    sync.defer(effect)
    return Effect.void
  }

  /** Runs a task that makes all writes so far durable. If it fails, their rooms wait for the next one. */
  cover(sync: Task): Task {
    return Effect.suspend(() => {
      this.running.hold(this.next.limits)
      for (const effect of this.next.effects) this.running.defer(effect)
      this.next = new Waiting()
      this.due.unsafeClose()
      if (this.running.limits.size === 0) return sync
      const sinceMs = this.nowMs()
      this.awaitedSinceMs = sinceMs
      return Effect.flatMap(sync, () => {
        const { effects } = this.running
        this.running = new Waiting()
        this.lastMs = this.nowMs() - sinceMs
        this.awaitedSinceMs = null
        return Effect.zipRight(inOrder(effects, (effect) => effect), this.notify)
      })
    })
  }

  /** To be repeated while the journal runs. A move ends the pause between two syncs. */
  task(sync: Task): Task {
    return this.unsynced.whenOpen(Effect.suspend(() => {
      const untilMs = this.nowMs() + syncEveryMs
      this.unsynced.unsafeClose()
      const pause = () => Effect.timeoutOption(this.due.await, Math.max(0, untilMs - this.nowMs()))
      return Effect.flatMap(this.cover(sync), pause)
    }))
  }
}
