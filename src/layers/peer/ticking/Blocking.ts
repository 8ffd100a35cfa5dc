/** Connects a node's `BlockedRooms` to its journal, its log and its clients. */
import { Effect, Layer } from "effect"
import { BlockedRooms, staysClosed } from "../../../core/replication/replica/BlockedRooms.ts"
import type { LogApplier } from "../../../core/replication/replica/LogApplier.ts"
import { closedRoom, type RoomProblem } from "../../../core/replication/updates/ClosedRoom.ts"
import { whyReserved } from "../../../core/replication/updates/Namesakes.ts"
import { mainRoom, type RoomId } from "../../../protocol/Ids.ts"
import { SeatError } from "../../../services/clients/GameClient.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Replica, type ReplicaService } from "../../../services/host/Replica.ts"
import { RoomOrdering } from "../../../services/host/RoomOrdering.ts"
import { Deployment } from "../../../services/host/RuleErrors.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { Journal } from "../../../services/storage/Journal.ts"
import { BackendHooks } from "./BackendHooks.ts"

/** The names that a node keeps closed for the matches of an earlier version (see `core/replication/updates/Namesakes`). */
const makeReservations = Effect.fnUntraced(function*(isOpen: (room: RoomId) => boolean) {
  const game = yield* CurrentGame
  const clock = yield* Effect.clock
  const backend = yield* BackendHooks
  const { hasOperator } = yield* Deployment
  // Players cannot deploy a migration, and need the main room to play at all.
  const reserved = ((yield* Journal).found.reserved ?? []).filter(({ room }) => hasOperator || room !== mainRoom)
  const all = new Map(reserved.map((one) => [one.room, one]))

  const whyClosed = (room: RoomId): RoomProblem | null => {
    const one = all.get(room)
    if (one === undefined) return null
    if (isOpen(room) || one.untilMs <= clock.unsafeCurrentTimeMillis() || backend?.deleted.has(one)) all.delete(room)
    return all.has(room) ? { ...closedRoom(game, room, one.version), detail: whyReserved(game, one) } : null
  }

  const [first, ...others] = [...all.keys()].flatMap((room) => whyClosed(room)?.detail ?? [])
  if (first !== undefined) yield* Effect.annotateLogs(Effect.logError(first), { rooms: others.length + 1 })

  return { rooms: [...all.keys()], whyClosed }
})

type Blocking = NonNullable<RoomOrdering["Type"]["blocking"]>

/** A peer may be about to supply the room. This outlasts a restarted node's wait for its peers. */
const refuseAfterMs = 3_000

export const make = Effect.fnUntraced(function*(logApplier: LogApplier, hasQuorum: boolean) {
  const journal = yield* Journal
  const run = yield* runner("blocked rooms")
  const rooms = new BlockedRooms(hasQuorum)
  for (const head of journal.found.blocked ?? []) if (staysClosed(head.room, hasQuorum)) rooms.add(head)
  const backend = yield* BackendHooks
  const added = Effect.unsafeMakeLatch(false)
  const keep = (room: RoomId): Effect.Effect<void> =>
    staysClosed(room, hasQuorum) ? journal.keepBlocked(room, () => rooms.get(room)) : Effect.void

  const reservations = yield* makeReservations((room) => logApplier.rooms.get(room) !== undefined)

  return {
    rooms,
    reservations,
    block: Effect.fnUntraced(function*(head, reason) {
      const { room } = head
      const isFirst = rooms.get(room) === undefined
      if (backend?.deleted.has(head) || !rooms.add(head)) return
      const own = logApplier.rooms.get(room)?.state
      if (own !== undefined && rooms.outranks(own)) logApplier.evict(room)
      if (isFirst) {
        const message = `Room "${room}" is blocked on this node, because ${reason}. The other rooms continue. `
          + "Fix the rules or the schema, and restart the nodes."
        yield* Effect.annotateLogs(Effect.logError(message), { room, epoch: head.reign.epoch, seq: head.seq })
        yield* added.release
      }
      if (hasQuorum) yield* keep(room)
      else run(keep(room))
    }),
    lift: (room) => void (rooms.delete(room) && run(journal.onceKept(Effect.sync(() => run(keep(room)))))),
    untilBlocked: Effect.fnUntraced(function*(room) {
      do {
        while (rooms.get(room) === undefined) yield* added.await
        yield* Effect.sleep(refuseAfterMs)
      } while (rooms.get(room) === undefined)
    })
  } satisfies Blocking as Blocking
})

/** The replica that refuses the clients of blocked rooms. Provide it to the game client alone. */
export const replica = Layer.effect(
  Replica,
  Effect.zipWith(
    Replica,
    RoomOrdering,
    (own, { blocking }): ReplicaService => ({
      ...own,
      barred: (room) => {
        const explanation = `Room "${room}" is kept, but this version of the game cannot load it.`
        const refusal = Effect.map(
          blocking.untilBlocked(room),
          () => new SeatError({ reason: "unloadable", explanation })
        )
        const closed = blocking.reservations.whyClosed(room) === null
          ? refusal
          : Effect.flatMap(Effect.sleep(refuseAfterMs), () => {
            const why = blocking.reservations.whyClosed(room)
            return why === null
              ? refusal
              : Effect.succeed(new SeatError({ reason: why.reason, explanation: why.notice }))
          })
        return Effect.raceFirst(own.barred(room), closed)
      }
    })
  )
)
