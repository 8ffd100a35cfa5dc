/**
 * A room that is restored from the journal lacks its latest play. A gateway or a deposed owner may still hold that, but
 * cannot write to the room's shard. It sends its state to the present owner, which keeps it (see `UndoneRows.ts`).
 */
import { Effect, Schedule } from "effect"
import { locksOf, memberOf } from "../../../core/cluster/Registry.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { RoomAnswer, RoomCallOf } from "../../../protocol/RoomCalls.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { retry } from "../../network/queues/Retry.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { shardOf } from "../placement/Ring.ts"
import * as RoomCalling from "./RoomCalling.ts"

const callsAtOnce = 3
const retries = Schedule.upTo(Schedule.spaced(1_000), 60_000)
const unkeptMessage = "cannot keep play that may have been undone, because the room's owner has not accepted it"

export type Keep = (call: RoomCallOf<"undone">) => Effect.Effect<RoomAnswer>

/** A runner passes `keepHere`, because it may have become the owner again. The returned function is synchronous. */
export const sender = Effect.fnUntraced(function*(group: string, keepHere?: Keep) {
  const [known, call, self] = yield* Effect.all([KnownRegistry, RoomCalling.make, NodeIdentity])
  const run = yield* runner("undone rooms")
  const inTurn = Effect.unsafeMakeSemaphore(callsAtOnce).withPermits(1)

  const offer: Keep = (undone) =>
    inTurn(Effect.suspend(() => {
      const lock = locksOf(known.now, group)[shardOf(group, undone.state.room)]
      const owner = lock && memberOf(known.now, lock.owner)?.peerId
      if (owner == null) return Effect.succeed(RoomCalling.later)
      return owner === self.peerId && keepHere !== undefined ? keepHere(undone) : call(owner, undone)
    }))

  return (state: RoomState): void =>
    void run(
      offer({ _tag: "undone", state }).pipe(
        Effect.filterOrFail(({ _tag }) => _tag !== "later"),
        retry(retries),
        Effect.filterOrFail(({ _tag }) => _tag !== "refused"),
        Effect.catchAll(() => Effect.annotateLogs(Effect.logWarning(unkeptMessage), { room: state.room }))
      )
    )
})
