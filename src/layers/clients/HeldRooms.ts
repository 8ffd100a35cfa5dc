/** During an update, a node holds rooms that it may not run. */
import { Effect } from "effect"
import type { RoomState } from "../../services/host/Replica.ts"
import type * as Complete from "../../services/node/Complete.ts"

/** All of the node's rooms, whatever their rules. Do not read their games' states. */
export const heldRooms = (replica: Complete.Replica): Effect.Effect<ReadonlyArray<RoomState>> =>
  Effect.map(replica.rooms, (rooms) => [...rooms, ...replica.update().opaque?.() ?? []])
