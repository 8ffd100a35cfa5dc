/** The weight of a node's rooms, which decides which side wins when a partition heals. */
import type { Weight } from "../../../protocol/Bully.ts"
import { countMax, type Seq } from "../../../protocol/Ids.ts"
import type { RoomState } from "../../room/Room.ts"
import { lengthOf } from "../ColdStart.ts"

/** The total number of events in the rooms' logs, capped at the largest count that the wire allows. */
export const held = (rooms: Iterable<RoomState>): number => {
  let events = 0
  for (const { seq } of rooms) events += seq
  return Math.min(events, countMax)
}

/** Whether any player is present, and the length of the longest log. */
export const weigh = (rooms: Iterable<RoomState>): Pick<Weight, "seated" | "seq"> => {
  const all = [...rooms]
  return {
    seated: all.some(({ seats }) => seats.some(({ awaySince }) => awaySince === null)),
    seq: Math.max(0, ...all.map(lengthOf)) as Seq
  }
}
