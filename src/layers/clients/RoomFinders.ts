/** `RoomFinder` on a node, and the part of it that a gateway shares. */
import { Duration, Effect, Layer, Option, Schedule } from "effect"
import { emptyRoomMs } from "../../core/host/sequencer/Lifecycle.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import { createCode, isQuickRoom, roomOfCode } from "../../protocol/Unlisted.ts"
import { GameClient } from "../../services/clients/GameClient.ts"
import { RoomFinder, type RoomFinderService } from "../../services/clients/RoomFinder.ts"
import { Election } from "../../services/Election.ts"
import { GameServer } from "../../services/GameServer.ts"
import { RoomOrdering } from "../../services/host/RoomOrdering.ts"
import * as Complete from "../../services/node/Complete.ts"
import { errand } from "../../services/node/Organs.ts"
import { Sleeping } from "../../services/storage/Sleeping.ts"
import { Rooms as CommittedRooms } from "../committed/Rooms.ts"
import * as QuickMatching from "./QuickMatching.ts"
import type { RequestTarget, Rooms } from "./RoomAccess.ts"
import { randomBytes } from "./Tokens.ts"

const lookEveryMs = 50
/** A room that another node has just opened may take this long to appear here. */
const appearsWithinMs = 500

/** `isTaken` is a quick form of `exists`, for names that nobody else knows. */
export const make = Effect.fnUntraced(function*(
  replica: Rooms,
  server: Pick<RequestTarget, "submit">,
  { exists, isTaken, ...rest }: Pick<RoomFinderService, "exists" | "keepOpen" | "open"> & {
    readonly isTaken: RoomFinderService["exists"]
  }
) {
  const { betterRoom, reserve, wake } = yield* QuickMatching.make(replica, server)
  const code = Effect.sync(() => roomOfCode(createCode(randomBytes)))
  return RoomFinder.of({
    ...rest,
    // A player who has changed nodes may be the only one waiting in the room, so this node has to report on it.
    exists: (room) => Effect.tap(exists(room), (isThere) => isThere && isQuickRoom(room) ? wake : Effect.void),
    unusedCode: Effect.repeat(code, { while: isTaken }),
    quickMatch: reserve,
    betterRoom
  })
})

export const layer = Layer.scoped(
  RoomFinder,
  Effect.gen(function*() {
    const [client, election, server] = yield* Effect.all([GameClient, Election, GameServer])
    const replica = yield* Complete.Replica
    const sleeping = yield* Sleeping
    const ticking = Option.getOrNull(yield* Effect.serviceOption(RoomOrdering))
    const committed = Option.getOrNull(yield* Effect.serviceOption(CommittedRooms))
    const isBlocked = (room: RoomId): boolean =>
      replica.update().opaque?.().some((state) => state.room === room) === true ||
      (ticking?.blocking?.rooms.isClosed(room) ?? committed?.log()?.blocked.has(room) ?? false)
    const isThere = (room: RoomId): boolean =>
      replica.now(room)?.ended === false || sleeping?.has(room) === true || isBlocked(room)
    const pause = Effect.sleep(Duration.millis(lookEveryMs))

    const exists = Effect.fnUntraced(function*(room: RoomId) {
      for (let waitedMs = 0; !isThere(room); yield* pause) {
        const { reign, role } = election.now()
        const isCurrent = role !== "electing" && replica.update().hasRules &&
          (isBlocked(mainRoom) || replica.now(mainRoom)?.reign.epoch === reign?.epoch)
        waitedMs = isCurrent ? waitedMs + lookEveryMs : 0
        if (waitedMs > appearsWithinMs) return false
      }
      return true
    })

    /** A host ends an empty room unless somebody has asked for it within `emptyRoomMs`. */
    const askFor = (room: RoomId) =>
      Effect.suspend(() => {
        const state = replica.now(room)
        return state?.ended !== false || state.seats.length > 0
          ? Effect.void
          : server.submit((reign) => ({ _tag: "open-room", reign, room, options: state.options ?? {} }))
      })

    return yield* make(replica, server, {
      exists,
      isTaken: (room) => Effect.sync(() => isThere(room)),
      open: client.open,
      keepOpen: (room) => errand("room keeper", Effect.repeat(askFor(room), Schedule.spaced(emptyRoomMs / 4)))
    })
  })
)
