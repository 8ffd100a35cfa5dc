/** Lets one fiber at a time decide about a stored room, so that none acts on rows that another has since replaced. */
import { Effect } from "effect"
import type { RoomId } from "../../protocol/Ids.ts"

export class RoomLocks {
  private readonly locks = new Map<RoomId, { readonly turn: Effect.Semaphore; users: number }>()

  hold<A, E>(room: RoomId, effect: Effect.Effect<A, E>): Effect.Effect<A, E> {
    return Effect.acquireUseRelease(
      Effect.sync(() => {
        const lock = this.locks.get(room) ?? { turn: Effect.unsafeMakeSemaphore(1), users: 0 }
        this.locks.set(room, lock)
        lock.users++
        return lock
      }),
      ({ turn }) => turn.withPermits(1)(effect),
      (lock) => Effect.sync(() => --lock.users === 0 && this.locks.delete(room))
    )
  }
}
