/** Feeds of shown room states for this node's clients. */
import { Effect, type Scope, Stream } from "effect"
import { type Shown, shownAs } from "../../core/replication/replica/LogApplier.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { Subscribers } from "../network/queues/Subscribers.ts"

/** The most states buffered per subscriber. */
const shownWaitingMax = 16

export class ShownRooms {
  private readonly watchers = new Map<RoomId, { readonly subscribers: Subscribers<Shown>; count: number }>()

  /** `newest` returns the state of a room that clients may see now, if any. */
  constructor(private readonly newest: (room: RoomId) => RoomState | null | undefined) {}

  publish(state: RoomState): void {
    this.watchers.get(state.room)?.subscribers.publish(shownAs(state))
  }

  /** The newest state, then each new one. A slow subscriber skips states, but never the newest. */
  stream(room: RoomId): Stream.Stream<Shown> {
    return Stream.unwrapScoped(Effect.map(this.of(room), (subscribers) => subscribers.stream(() => this.first(room))))
  }

  /** The same states, delivered synchronously. */
  follow(room: RoomId, listener: (shown: Shown) => void): Effect.Effect<void, never, Scope.Scope> {
    return Effect.flatMap(this.of(room), (subscribers) => subscribers.listen(() => this.first(room), listener))
  }

  private first(room: RoomId): ReadonlyArray<Shown> {
    const state = this.newest(room)
    return state == null ? [] : [shownAs(state)]
  }

  /** A room's subscribers exist as long as any subscriber's scope is open. */
  private of(room: RoomId): Effect.Effect<Subscribers<Shown>, never, Scope.Scope> {
    const { watchers } = this
    return Effect.acquireRelease(
      Effect.sync(() => {
        const watching = watchers.get(room) ??
          { subscribers: new Subscribers<Shown>("a room", shownWaitingMax, "sliding"), count: 0 }
        watchers.set(room, watching)
        watching.count++
        return watching.subscribers
      }),
      () => Effect.sync(() => --watchers.get(room)!.count === 0 && watchers.delete(room))
    )
  }
}
