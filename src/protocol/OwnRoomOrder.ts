/** The order of a player's own rooms, and its pages. */
import type { RoomId } from "./Ids.ts"
import { idOfRoom } from "./Unlisted.ts"

/** The most rooms on a page. */
export const ownRoomsMax = 200

/** A place in the list. */
export interface OwnRoomCursor {
  readonly id: string
  readonly isOver: boolean
}

interface Listed {
  readonly room: RoomId
  readonly stage: string | null
  readonly isOver?: true
}

export const cursorOf = ({ isOver, room, stage }: Listed): OwnRoomCursor => (
  { id: idOfRoom(room), isOver: isOver ?? stage === "over" }
)

/** Unfinished rooms come first. Within each part the order is by id, so that play does not reorder the pages. */
export const compareOwnRooms = (a: OwnRoomCursor, b: OwnRoomCursor): number =>
  Number(a.isOver) - Number(b.isOver) || (a.id < b.id ? -1 : Number(a.id > b.id))

export const pageOfOwnRooms = <Room extends Listed>(
  rooms: Iterable<Room>,
  after: OwnRoomCursor | undefined
): ReadonlyArray<Room> =>
  Array.from(rooms, (room) => ({ room, cursor: cursorOf(room) }))
    .filter(({ cursor }) => after === undefined || compareOwnRooms(cursor, after) > 0)
    .sort((a, b) => compareOwnRooms(a.cursor, b.cursor))
    .slice(0, ownRoomsMax)
    .map(({ room }) => room)
