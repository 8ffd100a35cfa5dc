/** Lists the rooms in which an account has a seat, asleep or not. */
import { Context, type Effect } from "effect"
import type { OwnRoom } from "../../protocol/OwnRoom.ts"
import type { OwnRoomCursor } from "../../protocol/OwnRoomOrder.ts"
import type { PlacementError } from "../cluster/RoomPlacement.ts"

export interface OwnRoomsService {
  /** A page of at most `ownRoomsMax`, unfinished rooms first. It wakes no room, and may lag a moment behind play. */
  readonly of: (accountId: string, after?: OwnRoomCursor) => Effect.Effect<ReadonlyArray<OwnRoom>, PlacementError>
}

export class OwnRooms extends Context.Tag("hostless/OwnRooms")<OwnRooms, OwnRoomsService>() {}
