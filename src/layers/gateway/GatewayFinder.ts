/** `RoomFinder` on a gateway, which asks a room's runner because it holds only the rooms of its own clients. */
import { Effect, Schedule } from "effect"
import type { RoomId } from "../../protocol/Ids.ts"
import type { PlacementError, RoomPlacementService } from "../../services/cluster/RoomPlacement.ts"
import type { RequestTarget, Rooms } from "../clients/RoomAccess.ts"
import * as RoomFinders from "../clients/RoomFinders.ts"
import { retry } from "../queues/Retry.ts"

const retryWhileAway = <A>(call: Effect.Effect<A, PlacementError>): Effect.Effect<A, PlacementError> =>
  retry(call, { schedule: Schedule.spaced(100), while: ({ reason }) => reason === "away" })

export const make = (replica: Rooms, requests: RequestTarget, placement: RoomPlacementService) => {
  const exists = (room: RoomId): Effect.Effect<boolean, PlacementError> =>
    Effect.suspend(() =>
      replica.now(room)?.ended === false ? Effect.succeed(true) : retryWhileAway(placement.attach(room)).pipe(
        Effect.as(true),
        Effect.catchIf(({ reason }) => reason === "no-room", () => Effect.succeed(false))
      )
    )
  return RoomFinders.make(replica, requests, {
    exists,
    isTaken: (room) =>
      Effect.catchIf(
        exists(room),
        ({ reason }) => reason === "outdated" || reason === "migration",
        () => Effect.succeed(true)
      ),
    open: (room, options) => Effect.asVoid(retryWhileAway(placement.open(room, options))),
    // A runner keeps every room that is being watched.
    keepOpen: () => Effect.void
  })
}
