/** The rooms that this node's clients watch. A host cannot tell from a room's log that it has spectators. */
import { Effect, type Scope, Stream } from "effect"
import type { RoomId } from "../../protocol/Ids.ts"
import { SeatError } from "../../services/clients/GameClient.ts"
import type { ReplicaService } from "../../services/host/Replica.ts"
import * as Complete from "../../services/node/Complete.ts"
import type { Rooms } from "../clients/RoomAccess.ts"
import { reopened, type Rules } from "./Reopening.ts"
import type { SleepStore } from "./SleepStore.ts"

/** A room that can be opened is awake by then, so its file is rarely read twice. */
const lookEveryMs = 500

export class Watchers {
  private readonly counts = new Map<RoomId, number>()
  /** Called when a room gets its first watcher. */
  added: (room: RoomId) => void = () => {}

  /** Set once the game server has started. */
  rules: Rules | null = null

  constructor(private readonly stored: SleepStore) {}

  get rooms(): ReadonlyArray<RoomId> {
    return [...this.counts.keys()]
  }

  /** The replica as clients use it. */
  replica(replica: ReplicaService): ReplicaService & Pick<Rooms, "barred"> {
    const { update } = Complete.ofReplica(replica)
    return {
      ...replica,
      shown: (room) => Stream.unwrapScoped(Effect.as(this.watch(room), replica.shown(room))),
      follow: (room, listener) => Effect.zipRight(this.watch(room), replica.follow(room, listener)),
      barred: (room) =>
        Effect.gen(this, function*() {
          for (let wasRefused = false; replica.now(room) === null;) {
            yield* Effect.sleep(lookEveryMs)
            const error = replica.now(room) === null && update().hasRules
              ? yield* this.refusalOf(room)
              : null
            // Another node may be about to supply what this one cannot open.
            if (error !== null && wasRefused) return error
            wasRefused = error !== null
          }
          return yield* Effect.never
        })
    }
  }

  /** Every node has the room's file, and gets the same result from it as the host. */
  private refusalOf(room: RoomId): Effect.Effect<SeatError | null> {
    return Effect.map(Effect.orElseSucceed(this.stored.read(room), () => null), (file) => {
      const state = this.stored.gapIn(room)
        ?? (file?.state == null || this.rules === null ? null : reopened(this.rules, file.sleeper.version, file.state))
      if (state === null || !("detail" in state)) return null
      return new SeatError({ reason: state.reason, explanation: state.detail })
    })
  }

  private watch(room: RoomId): Effect.Effect<unknown, never, Scope.Scope> {
    const change = (by: number): number => {
      const count = (this.counts.get(room) ?? 0) + by
      if (count === 0) this.counts.delete(room)
      else this.counts.set(room, count)
      return count
    }
    return Effect.acquireRelease(
      Effect.sync(() => change(1) === 1 && this.added(room)),
      () => Effect.sync(() => change(-1))
    )
  }
}
