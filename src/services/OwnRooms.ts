/** Lists the rooms in which an account has a seat, asleep or not. */
import { Context, type Effect } from "effect"
import type { OwnRoom } from "../protocol/Listing.ts"
import type { PlacementError } from "./RoomPlacement.ts"

export interface OwnRoomsService {
  /** Ordered by name, and at most `ownRoomsMax`. It wakes no room, and may lag a moment behind play. */
  readonly of: (accountId: string) => Effect.Effect<ReadonlyArray<OwnRoom>, PlacementError>
}

export class OwnRooms extends Context.Tag("hostless/OwnRooms")<OwnRooms, OwnRoomsService>() {}
