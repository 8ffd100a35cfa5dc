/** Reports undone play to clients and to the log, and has the journal keep the losing history as a replay. */
import { Effect, type PubSub, type Stream } from "effect"
import { mayRun, rulesOf } from "../../core/host/RulesId.ts"
import * as Losses from "../../core/replication/replica/Losses.ts"
import type { Replaced } from "../../core/replication/replica/Restored.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { Lost } from "../../protocol/Session.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import type { ReplicaService } from "../../services/host/Replica.ts"
import { runner } from "../../services/node/Supervisor.ts"
import { Journal } from "../../services/storage/Journal.ts"

export const undoneMessage = "acknowledged play was undone, because another history of the room continues"
export const droppedMessage = "stored events were dropped, because the room continued without them"

export type UndonePlay = Effect.Effect.Success<ReturnType<typeof make>>

/** The returned functions are synchronous. Call them before the journal gets the snapshot. */
export const make = Effect.fnUntraced(
  function*(notices: PubSub.PubSub<Stream.Stream.Success<ReplicaService["notices"]>>) {
    const game = yield* CurrentGame
    const journal = yield* Journal
    const run = yield* runner("undone play reporter")
    const rules = rulesOf(game)
    const unscored = { tickRate: game.tickRate, outcome: () => ({ standings: [] }) }
    const counters = { storedLosses: 0 }

    const log = (
      given: Effect.Effect<void>,
      { backend, nextSeat, room }: RoomState,
      { ticks }: Lost,
      seed: number | null
    ): void => {
      // Nobody has played in a room without seats so far, such as the main room of nodes that have only just met.
      const line = nextSeat === 1 && backend === undefined ? Effect.logInfo(droppedMessage) : given
      const replay = seed === null ? null : journal.keepUndone(room, seed)
      run(Effect.annotateLogs(line, { room, ticks, ...(replay !== null && { replay }) }))
    }

    return {
      counters,
      /** Play that this process has shown is undone. */
      shown: (state: RoomState, lost: Lost, after: RoomState): void => {
        const { room, seed } = after
        if (!Losses.isIdle(after, state, lost)) notices.unsafeOffer({ _tag: "lost", room, lost })
        log(Effect.logWarning(undoneMessage), state, lost, seed)
      },
      /** Play from before this node's restart is undone. */
      stored: ({ state, wasAcknowledged }: Replaced, snapshot: RoomState, reign: ReignRef): void => {
        const { room, seed } = snapshot
        const lost = Losses.lost(
          mayRun(rules, state) && mayRun(rules, snapshot) ? game : unscored,
          state,
          snapshot,
          reign
        )
        if (!wasAcknowledged && Losses.dropsMoves(snapshot, state)) {
          return log(Effect.logWarning(droppedMessage), state, lost, seed)
        }
        // Most crashes of a host leave a tick or two that nobody saw, which are not worth a replay.
        if (!wasAcknowledged) return log(Effect.logInfo(droppedMessage), state, lost, lost.ticks > 2 ? seed : null)
        counters.storedLosses++
        if (!Losses.isIdle(snapshot, state, lost)) notices.unsafeOffer({ _tag: "lost", room, lost, wasStored: true })
        log(Effect.logWarning(undoneMessage), state, lost, seed)
      }
    }
  }
)
