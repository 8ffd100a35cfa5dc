/**
 * Quick match. The rooms that are being filled are part of the main room's state, so one owner decides, under the same
 * fence as a room's events, and its successor continues.
 */
import { Schema } from "effect"
import { Count, RoomId, Seq } from "./Ids.ts"
import { RoomOptions } from "./Match.ts"
import { Cancel, partyRequests, queueRequests, RequestId } from "./Queue.ts"

export const openRoomsMax = 1_024

const perSeat = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(256))

const occupancy = {
  room: RoomId,
  options: RoomOptions,
  /** The event of that room which this describes, or 0 before the first report. */
  seq: Seq,
  seated: perSeat(RequestId),
  /** Whether the room takes newcomers if it has a free seat. */
  isOpen: Schema.Boolean
}

/** Times are milliseconds since 1970, by the clock of the node that sent the request. */
export const OpenRoom = Schema.Struct({
  ...occupancy,
  reserved: perSeat(Schema.Struct({ id: RequestId, untilMs: Count })),
  untilMs: Count
})
export type OpenRoom = typeof OpenRoom.Type

/** Oldest first. */
export const OpenRooms = Schema.Array(OpenRoom).pipe(Schema.maxItems(openRoomsMax))

export const MatchRequest = Schema.Union(
  /** Reserves a seat in any room but `except`. If there is none to be had, the reservation is for the room `fresh`. */
  Schema.TaggedStruct("reserve", {
    id: RequestId,
    options: RoomOptions,
    except: Schema.NullOr(RoomId),
    fresh: RoomId,
    atMs: Count
  }),
  Schema.TaggedStruct("report", { ...occupancy, atMs: Count }),
  /** The clock has been set back to `atMs`, so the dates beyond it move back too. */
  Schema.TaggedStruct("set-back", { atMs: Count }),
  ...queueRequests,
  ...partyRequests,
  Cancel
)
export type MatchRequest = typeof MatchRequest.Type
