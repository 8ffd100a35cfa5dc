/** What a client needs of its node or gateway: the rooms, and a way to their host. */
import { Effect, type Stream } from "effect"
import type { RoomId, TokenHash } from "../../protocol/Ids.ts"
import type { SeatError } from "../../services/clients/GameClient.ts"
import type { GameServer } from "../../services/GameServer.ts"
import type { ReplicaService, RoomState } from "../../services/host/Replica.ts"

/** Read access to rooms, on a node or a gateway. */
export interface Rooms extends Omit<ReplicaService, "counters" | "reigns" | "trouble" | "update"> {
  /** A stream with at least the notices of rooms ending. Provide it if `notices` is busy enough to drop some. */
  readonly ends?: ReplicaService["notices"]
}

export interface RequestTarget extends Pick<GameServer["Type"], "submit" | "submitNow"> {
  readonly refusals: Stream.Stream<
    {
      readonly room: RoomId
      readonly tokenHash: TokenHash
      readonly reason: SeatError["reason"]
    }
  >
}

/** All of the node's rooms, including those that it may not run during an update. Do not read their games' states. */
export const heldRooms = (replica: ReplicaService): Effect.Effect<ReadonlyArray<RoomState>> =>
  Effect.map(replica.rooms, (rooms) => [...rooms, ...replica.update().opaque?.() ?? []])
