/** A room as an @effect/cluster entity, used to open, wake and close it. Gameplay traffic goes directly over links. */
import * as ClusterSchema from "@effect/cluster/ClusterSchema"
import * as Entity from "@effect/cluster/Entity"
import * as Rpc from "@effect/rpc/Rpc"
import { Cause, Effect, Random, Schema } from "effect"
import { RoomId } from "../../../protocol/Ids.ts"
import { RoomOptions } from "../../../protocol/Match.ts"
import { Placement, PlacementError, type RoomPlacementService } from "../../../services/cluster/RoomPlacement.ts"
import { entityIdOf } from "./Ring.ts"

const answer = { success: Placement, error: PlacementError }

export const Room = Entity.make("Room", [
  Rpc.make("Open", { ...answer, payload: { options: Schema.NullOr(RoomOptions) } }),
  Rpc.make("Attach", answer),
  Rpc.make("Close", answer),
  Rpc.make("Status", answer)
]).annotate(ClusterSchema.ShardGroup, (id) => id.split("/")[0]!)
  // Calls time out on their own. Otherwise @effect/cluster would send an interrupt, and die if no runner is left to
  // receive it.
  .annotateRpcs(ClusterSchema.Uninterruptible, "client")

const answerWithinMs = 2_000
const choices = 3

export const away = new PlacementError({
  reason: "away",
  detail: "No runner is available for this room right now. Try again."
})

const freshName = Effect.map(Random.nextIntBetween(36 ** 5, 36 ** 6), (number) => RoomId.make(number.toString(36)))

/** Maps a timeout to `away`, and likewise the interruption caused by an entity that stops during the call. */
const inTime = (call: Effect.Effect<Placement, unknown>) =>
  Effect.catchAllCause(Effect.timeout(call, answerWithinMs), (cause) => {
    const error = Cause.squash(cause)
    return Effect.fail(error instanceof PlacementError ? error : away)
  })

export const placement = (group: string) =>
  Effect.map(Room.client, (client): RoomPlacementService => {
    const of = (room: RoomId) => client(entityIdOf(group, room))
    const status = (room: RoomId) => inTime(of(room).Status())
    const open: RoomPlacementService["open"] = (room, options) => inTime(of(room).Open({ options }))
    const choice = Effect.flatMap(freshName, (room) => Effect.map(status(room), (found) => ({ ...found, room })))
    return {
      status,
      open,
      attach: (room) => inTime(of(room).Attach()),
      close: (room) => inTime(of(room).Close()),
      reserve: Effect.fnUntraced(function*(options) {
        const found = yield* Effect.allSuccesses(Effect.replicate(choice, choices), { concurrency: choices })
        const [best] = found.filter(({ isOpen }) => !isOpen).sort((a, b) => b.free - a.free)
        return best === undefined ? yield* away : yield* Effect.as(open(best.room, options), best.room)
      })
    }
  })

/** Whether the error means that there is no such room. */
export const isAbsent = ({ reason }: PlacementError): boolean => reason === "no-room" || reason === "deleted"

/** Players see this, so the cause goes only to the log. */
export const unloadable = new PlacementError({
  reason: "unloadable",
  detail: "The server cannot load this room. The saved match has been kept, and the server's log says why."
})
