/** Links that lead to one room of a game. The room is named in the fragment, beside the key or the invitation. */
import { mainRoom } from "./ForClients.inlined.ts"
import { parameterIn, withParameter } from "./LinkParameters.ts"
import { plainText } from "./Pasted.ts"
import { isUnlisted } from "./Unlisted.ts"

/** Apps have fragments of their own, so this is not just `room`. */
const name = "hostless-room"

export const withRoom = (link: string, room: string | null): string =>
  !room || room === mainRoom ? link : withParameter(link, name, room)

export const roomIn = (link: unknown): string | null => {
  const room = typeof link === "string" ? parameterIn(link, name) : null
  // Autocorrection turns the two hyphens in an unlisted room's name into one long dash.
  const repaired = plainText(room?.replace(/^(code|quick)[–—](?=\w)/, "$1--") ?? "")
  return isUnlisted(repaired) ? repaired : room
}
