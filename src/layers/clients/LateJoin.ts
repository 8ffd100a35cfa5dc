/** A player who joins during a match watches it, and plays from the next one. */
import { Effect, Stream } from "effect"
import { isOpen } from "../../core/room/Match.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { GameClient, SeatError } from "../../services/clients/GameClient.ts"
import { retry } from "../network/queues/Retry.ts"

const isLate = (error: unknown): boolean => error instanceof SeatError && error.reason === "started"

/** Runs `play`. If that fails because a match has started, runs `watching` and retries when the match is over. */
export const afterMatch = <A, E, R>(
  room: RoomId,
  play: Effect.Effect<A, E, R>,
  watching: Effect.Effect<void>
): Effect.Effect<A, E, R | GameClient> =>
  Effect.flatMap(GameClient, (client) => {
    const over = Stream.runHead(
      Stream.filter(client.watch(room), ({ view: { match } }) => match === null || isOpen(match))
    )
    return retry(play, {
      while: (error) => isLate(error) ? Effect.as(Effect.zipRight(watching, over), true) : Effect.succeed(false)
    })
  })
