/** Delivers effects on the elected host of a mesh or of servers. */
import { Effect, Layer } from "effect"
import { pendingIn } from "../../../core/room/Outbox.ts"
import * as Room from "../../../core/room/Room.ts"
import { equals } from "../../../protocol/Reign.ts"
import { Election } from "../../../services/Election.ts"
import { GameServer } from "../../../services/GameServer.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { EffectHandler, unhandled } from "../../../services/host/EffectHandler.ts"
import { Replica } from "../../../services/host/Replica.ts"
import { RoomOrdering, type RoomOrderingService } from "../../../services/host/RoomOrdering.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { Journal, noJournal } from "../../../services/storage/Journal.ts"
import * as Delivery from "../../hosting/backend/Delivery.ts"
import { DevHooks } from "../../hosting/DevHooks.ts"
import { select } from "../../network/queues/Select.ts"

const withoutQuorum =
  "Effects are delivered without a majority. After a network split, one that was handled may belong to "
  + "play that is then undone. Start the servers with --election raft or --quorum to prevent that."

/** `store` is null in a committed game, whose rooms are shown as soon as they change. */
const deliver = Effect.fnUntraced(function*(store: RoomOrderingService["store"] | null) {
  const game = yield* CurrentGame
  const isCommitted = store === null
  if ((yield* EffectHandler) === null) {
    // In a game that ticks, a node warns when it begins to host.
    if (isCommitted && game.Effect !== undefined) yield* Effect.logWarning(unhandled)
    return
  }
  const [election, replica, server] = yield* Effect.all([Election, Replica, GameServer])
  const isStored = (yield* Journal) !== noJournal
  // A dev server's nodes share one machine, so no network can split them.
  const maySplit = !isCommitted && !(yield* ClusterConfig).quorum && (yield* DevHooks) === null
  if (maySplit) yield* Effect.logWarning(withoutQuorum)
  let isShared = false
  const withEffects = select(replica, (state) => pendingIn(state).length > 0 ? state : undefined)
  yield* Delivery.start({
    hosted: Effect.suspend(() => {
      const { reign, role } = election.now()
      isShared = (reign?.members.length ?? 1) > 1
      // A new host has all earlier answers only once its own first event is in the log.
      return role !== "host"
        ? Effect.succeed([])
        : Effect.map(withEffects, (rooms) => rooms.filter((state) => equals(state.reign, reign)))
    }),
    // What clients may see is held by a follower or a majority, and by the journal.
    safeSeq: (state) => {
      const shown = store === null ? state : store.get(state.room)?.shown
      return shown?.seed === state.seed && Room.contains(state, shown) ? shown.seq : 0
    },
    settle: (room, settlement) =>
      Effect.flatMap(
        replica.state(room),
        (state) =>
          state === null || !pendingIn(state).some(({ key }) => key === settlement.key)
            ? Effect.succeed(false)
            : Effect.as(server.submit((reign) => ({ _tag: "settle", reign, room, ...settlement })), true)
      ),
    isOnlyHolder: Effect.sync(() => !isStored && !isShared)
  })
})

export const layerTicking = Layer.scopedDiscard(Effect.flatMap(RoomOrdering, ({ store }) => deliver(store)))

export const layerCommitted = Layer.scopedDiscard(deliver(null))
