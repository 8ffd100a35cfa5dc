/** Derives a list from a replica's rooms without visiting the quiet ones. */
import { Effect } from "effect"
import { RoomIndex } from "../../../core/replication/ChangedRooms.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { ReplicaService } from "../../../services/host/Replica.ts"

/**
 * Returns an effect that lists what `pick` finds in the rooms. It looks only at those that have changed, and gives the same
 * array while none has. `pick` must depend on nothing but the state.
 */
export const select = <A>(
  replica: Pick<ReplicaService, "now" | "rooms" | "track">,
  pick: (state: RoomState) => A | undefined
): Effect.Effect<ReadonlyArray<A>> => {
  const changed = replica.track()
  const index = new RoomIndex<A>()
  const rebuild = Effect.map(replica.rooms, (states) => {
    index.clear()
    for (const state of states) index.set(state.room, pick(state))
    return index.list
  })
  return Effect.suspend(() => {
    const rooms = changed()
    if (rooms === null) return rebuild
    for (const room of rooms) {
      const state = replica.now(room)
      index.set(room, state === null ? undefined : pick(state))
    }
    return Effect.succeed(index.list)
  })
}
