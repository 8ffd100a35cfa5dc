/** Keeps a shard's copy within one message. */
import { bodyBytesMax, encodeBody } from "../../protocol/Frame.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { RoomState } from "../room/Room.ts"

/** Enough for the message's other fields. */
const headerBytes = 512
/** Enough for one room's name. */
const nameBytes = 132

/** The rooms that a copy has to leave out, which are the largest. */
export const oversized = (rooms: ReadonlyArray<RoomState>): ReadonlyArray<RoomId> => {
  let freeBytes = bodyBytesMax - headerBytes - rooms.length * nameBytes
  return rooms.map((state) => ({ room: state.room, bytes: encodeBody(state, "msgpack").length }))
    .sort((a, b) => a.bytes - b.bytes).filter(({ bytes }) => {
      freeBytes -= bytes
      return freeBytes < 0
    }).map(({ room }) => room)
}
