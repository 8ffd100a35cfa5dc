/** Reports a room that ends while it has players: the error goes to the log, and the reason to clients. */
import { Cause, Effect, type PubSub, type Stream } from "effect"
import type { End } from "../../core/replication/replica/LogApplier.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import type { ReplicaService } from "../../services/host/Replica.ts"
import { runner } from "../../services/node/Supervisor.ts"

const eventLengthMax = 500

/** The returned function is synchronous, because applying events is. */
export const make = Effect.fnUntraced(
  function*(notices: PubSub.PubSub<Stream.Stream.Success<ReplicaService["notices"]>>) {
    const { name, version } = yield* CurrentGame
    const run = yield* runner("room end reporter")
    return ({ fault, room, why }: End, last?: RoomState | null): void => {
      notices.unsafeOffer({ _tag: "ended", room, why })
      if (why === "expired" && last?.nextSeat === 1) return
      const what = {
        rules: `the rules of ${name}, version ${version}, failed`,
        numbers: "its counters were about to overflow",
        elsewhere: "it ended while this node was disconnected",
        closed: "the moderator, the rules or the backend closed it",
        expired: "no player came within the game's lifetime",
        undone: "a change of the rules has set it aside"
      }[why]
      run(
        Effect.annotateLogs(
          fault === null
            ? Effect.logWarning(`room ${room} has ended: ${what}`)
            : Effect.logError(`room ${room} has ended: ${what}`, Cause.die(fault.thrown)),
          { game: name, version, room, ...(fault && { event: JSON.stringify(fault.event).slice(0, eventLengthMax) }) }
        )
      )
    }
  }
)
