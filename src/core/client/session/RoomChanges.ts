/** Describes a room list by its changes from the previous one. A room's clock is not a change. */
import type { NodeMessage, RoomSummary } from "../../../protocol/Session.ts"
import { isUnlisted } from "../../../protocol/Unlisted.ts"
import { isSame } from "../../data/Same.ts"

type Rooms = ReadonlyArray<RoomSummary>
type Parts = Extract<NodeMessage, { readonly _tag: "changes" }>["rooms"]

export const between = (before: Rooms, after: Rooms): Parts => {
  if (before === after) return before.length === 0 ? [] : [[0, before.length]]
  const places = new Map(before.map(({ room }, at) => [room, at]))
  const parts: Array<Parts[number]> = []
  let run: [from: number, count: number] | null = null
  for (const room of after) {
    const at = places.get(room.room) ?? -1
    const old = before[at]
    const { clock, players } = room
    if (old === undefined || (old !== room && !isSame({ ...old, clock, players }, room))) parts.push(room)
    else if (old.players !== players) parts.push({ at, players })
    else if (run !== null && run === parts.at(-1) && run[0] + run[1] === at) run[1]++
    else {
      run = [at, 1]
      parts.push(run)
    }
  }
  return parts
}

/** Null if the parts do not fit this list, and the list itself if they change nothing. */
export const apply = (before: Rooms, parts: Parts): Rooms | null => {
  const [first] = parts
  const isAll = parts.length === 1 && Array.isArray(first) && first[0] === 0 && first[1] === before.length
  if (isAll || parts.length + before.length === 0) return before
  const after: Array<RoomSummary> = []
  let left = before.length
  for (const part of parts) {
    if ("room" in part) {
      after.push(part)
      continue
    }
    const [from, count] = "players" in part ? [part.at, 1] : part
    left -= count
    if (left < 0 || from + count > before.length) return null
    if ("players" in part) after.push({ ...before[from]!, players: part.players })
    else for (let at = from; at < from + count; at++) after.push(before[at]!)
  }
  return after
}

const isJoinable = ({ players, room, seatsMax }: RoomSummary): boolean => players < seatsMax && !isUnlisted(room)

/** At most `count` of the rooms, in the same order. Listed rooms with a free seat are the last to be left out. */
export const shortened = (rooms: Rooms, count: number): Rooms => {
  if (rooms.length <= count) return rooms
  let joinable = Math.min(count, rooms.filter(isJoinable).length)
  let others = count - joinable
  return rooms.filter((room) => isJoinable(room) ? joinable-- > 0 : others-- > 0)
}

/** Whether `shown` lacks one of the listed rooms among `all`. */
export const omitsListed = (shown: Rooms, all: Rooms): boolean => {
  if (shown === all) return false
  const names = new Set(shown.map(({ room }) => room))
  return all.some(({ room }) => !names.has(room) && !isUnlisted(room))
}
