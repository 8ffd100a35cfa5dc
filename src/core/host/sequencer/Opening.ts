/** The first event of a room. */
import type { EventOf, Head } from "../../../protocol/Event.ts"
import type { RoomId, TokenHash } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"

/** A room's public seed, its secret if the game has secrets, and its salt if its effects are delivered. A committed request has the date too. */
export type Seeds = Pick<EventOf<"opened">, "dateMs" | "salt" | "secret" | "seed">

/** The event that opens a room. `before` is the end of the previous room of that name. */
export const opening = (
  room: RoomId,
  { dateMs, salt, secret, seed }: Seeds,
  options: RoomOptions | undefined,
  moderator: TokenHash | null,
  before: Pick<Head, "seed" | "why"> | undefined
): Omit<EventOf<"opened">, "seq"> => ({
  _tag: "opened",
  room,
  seed,
  ...(secret !== undefined && { secret }),
  ...(salt !== undefined && { salt }),
  ...(dateMs !== undefined && { dateMs }),
  ...(options !== undefined && { options }),
  ...(moderator !== null && { moderator }),
  ...(before?.seed !== undefined && {
    predecessor: { seed: before.seed, ...(before.why !== undefined && { why: before.why }) }
  })
})
