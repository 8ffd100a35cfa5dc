/** When rooms open and close. */
import type { EventOf, Head } from "../../protocol/Event.ts"
import type { RoomId, TokenHash } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { pendingIn } from "../Outbox.ts"
import type { AnyRules, Draft, RoomState } from "../Room.ts"

/** An empty room is closed after this time. The main room is never closed. */
export const emptyRoomMs = 60_000

/** With a lifetime, a room is empty only until its first player sits down. From then on it lasts `roomMs`. */
export const isEmpty = ({ lifetime }: AnyRules, state: RoomState): boolean =>
  state.seats.length + pendingIn(state).length === 0 && (lifetime === undefined || state.nextSeat === 1)

/** A room's public seed, its secret if the game has secrets, and its salt if its effects are delivered. */
export type Seeds = Pick<EventOf<"opened">, "salt" | "secret" | "seed">

/** The event that opens a room. `before` is the end of the previous room of that name. */
export const opening = (
  room: RoomId,
  { salt, secret, seed }: Seeds,
  options: RoomOptions | undefined,
  moderator: TokenHash | null,
  before: Pick<Head, "seed" | "why"> | undefined
): Draft => ({
  _tag: "opened",
  room,
  seed,
  ...(secret !== undefined && { secret }),
  ...(salt !== undefined && { salt }),
  ...(options !== undefined && { options }),
  ...(moderator !== null && { moderator }),
  ...(before?.seed !== undefined && {
    predecessor: { seed: before.seed, ...(before.why !== undefined && { why: before.why }) }
  })
})
