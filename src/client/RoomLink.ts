/** Links that lead to one room of a game. The room is named in the fragment, beside the key or the invitation. */
import { mainRoom } from "../protocol/Ids.ts"
import { parameterIn, withParameter } from "../protocol/LinkParameters.ts"
import type { TabStore } from "./TabStore.ts"

/** Apps have fragments of their own, so this is not just `room`. */
const name = "hostless-room"

export const withRoom = (link: string, room: string): string =>
  room === mainRoom ? link : withParameter(link, name, room)

export const roomIn = (link: unknown): string | null => typeof link === "string" ? parameterIn(link, name) : null

/** A link counts once, so that a reload does not take back a player who has moved on to another room. */
export const unlessUsed = (room: string | null, store: TabStore): string | null => {
  if (room === null || store.read("invited") === room) return null
  store.write("invited", room)
  return room
}
