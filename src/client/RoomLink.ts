/** Links that lead to one room of a game. The room is named in the fragment, beside the key or the invitation. */
import { mainRoom } from "../protocol/Ids.ts"
import { parameterIn, withParameter } from "../protocol/LinkParameters.ts"

/** Apps have fragments of their own, so this is not just `room`. */
const name = "hostless-room"

export const withRoom = (link: string, room: string | null): string =>
  !room || room === mainRoom ? link : withParameter(link, name, room)

export const roomIn = (link: unknown): string | null => typeof link === "string" ? parameterIn(link, name) : null
