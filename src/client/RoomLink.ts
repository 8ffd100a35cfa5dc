/** Links that lead to one room of a game. The room is named in the fragment, beside the key or the invitation. */
import { mainRoom } from "../protocol/Ids.ts"
import type { TabStore } from "./TabStore.ts"

/** Apps have fragments of their own, so this is not just `room`. */
const name = "hostless-room"

export const withRoom = (link: string, room: string): string =>
  room === mainRoom ? link : `${link}${link.includes("#") ? "&" : "#"}${name}=${encodeURIComponent(room)}`

export const roomIn = (link: unknown): string | null =>
  typeof link === "string" ? new URLSearchParams(link.split("#")[1]).get(name) : null

/** A link counts once, so that a reload does not take back a player who has moved on to another room. */
export const unlessUsed = (room: string | null, store: TabStore): string | null => {
  if (room === null || store.read("invited") === room) return null
  store.write("invited", room)
  return room
}
