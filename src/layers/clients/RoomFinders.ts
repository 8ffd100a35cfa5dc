/** `RoomFinder` on a node, and the part of it that a gateway shares. */
import { Clock, Duration, Effect, Layer, Schedule } from "effect"
import { emptyRoomMs } from "../../core/host/sequencer/Lifecycle.ts"
import { hasBegun, isBlocked, isLingering, isStalled, mayDisband, moveOf } from "../../core/host/WaitingRooms.ts"
import { phaseOf } from "../../core/room/Phase.ts"
import { isAhead } from "../../core/room/queue/ClockSteps.ts"
import { idOf } from "../../core/room/queue/Lineups.ts"
import * as Queue from "../../core/room/queue/Queue.ts"
import * as QuickMatch from "../../core/room/QuickMatch.ts"
import type { RoomState } from "../../core/room/Room.ts"
import * as Seats from "../../core/room/Seats.ts"
import type { AnyGame } from "../../games/Game.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import type { MatchRequest } from "../../protocol/QuickMatch.ts"
import { createCode, createQuickRoom, isQuickRoom, roomOfCode } from "../../protocol/Unlisted.ts"
import { GameClient } from "../../services/clients/GameClient.ts"
import { RoomFinder, type RoomFinderService } from "../../services/clients/RoomFinder.ts"
import { Election } from "../../services/Election.ts"
import { GameServer } from "../../services/GameServer.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Replica } from "../../services/host/Replica.ts"
import { RoomOrdering } from "../../services/host/RoomOrdering.ts"
import { background, runner } from "../../services/node/Supervisor.ts"
import { Sleeping } from "../../services/storage/Sleeping.ts"
import { Supervision } from "../hosting/faults/Supervision.ts"
import { select } from "../network/queues/Select.ts"
import * as Queueing from "./Queueing.ts"
import type { RequestTarget, Rooms } from "./RoomAccess.ts"
import { hashToken, randomBytes } from "./Tokens.ts"

const askAgainMs = 200
const reservationCheckEveryMs = 20
const reportEveryMs = 100
const checkViewsEveryMs = 1_000
const planEveryMs = 250

type Report = Extract<MatchRequest, { readonly _tag: "report" }>

const reportOf = (game: AnyGame, state: RoomState, atMs: number, hasView: boolean): Report => ({
  _tag: "report",
  room: state.room,
  options: state.options ?? {},
  seq: state.seq,
  // Bots make way for a newcomer.
  seated: state.seats.filter(({ profile }) => !profile.bot).map(({ tokenHash }) => idOf(tokenHash)),
  isOpen: hasView && Seats.admits(game, state.match) && state.moderation?.isLocked !== true && phaseOf(state).isOpen &&
    !state.suspended && !isStalled(game, state) && !isBlocked(game, state) && !isLingering(state),
  atMs
})

/** A node's or gateway's side of quick match: it asks the main room's host for reservations, and reports on rooms. */
const makeQuickMatching = Effect.fnUntraced(function*(replica: Rooms, server: Pick<RequestTarget, "submit">) {
  const game = yield* CurrentGame
  const run = yield* runner("quick match")
  const submit = (request: MatchRequest) =>
    server.submit((reign) => ({ _tag: "match", reign, room: mainRoom, request }))
  /** The main room as clients may see it, so that an answer survives a failover. */
  let shown: RoomState | null = null
  let isReporting = false
  let askedAtMs = -Infinity
  const { views } = (yield* Supervision).ruleRunner
  let unviewable = { rooms: views.failing([]), atMs: -Infinity }
  const quickRooms = select(replica, ({ room }) => isQuickRoom(room) || undefined)
  const joinable = select(
    replica,
    (state) =>
      isQuickRoom(state.room) && QuickMatch.matters(game, [], reportOf(game, state, 0, true)) ? state : undefined
  )

  const report = Effect.gen(function*() {
    const atMs = yield* Clock.currentTimeMillis
    const main = replica.now(mainRoom)
    const all = yield* quickRooms
    const listed = new Map(main?.fillings?.filter(({ untilMs }) => untilMs > atMs).map((one) => [one.room, [one]]))
    // No other room's report would matter.
    const rooms = [...new Set([...yield* joinable, ...[...listed.keys()].flatMap((room) => replica.now(room) ?? [])])]
    if (Math.abs(atMs - unviewable.atMs) >= checkViewsEveryMs) {
      unviewable = { rooms: views.failing(rooms.filter(({ nextSeat }) => nextSeat > 1)), atMs }
      if (main !== null && isAhead(main, atMs)) yield* submit({ _tag: "set-back", atMs: Math.round(atMs) })
    }
    for (
      const request of main === null
        ? []
        : rooms.map((state) => reportOf(game, state, atMs, !unviewable.rooms.has(state.room)))
    ) {
      if (QuickMatch.matters(game, listed.get(request.room) ?? [], request)) yield* submit(request)
    }
    return all.length > 0 || Math.abs(atMs - askedAtMs) < QuickMatch.reservedForMs
  })

  /** Follows the main room and reports, for as long as this node has anything to do with quick match. */
  const wake = Effect.map(Clock.currentTimeMillis, (nowMs) => {
    askedAtMs = nowMs
    if (isReporting) return
    isReporting = true
    run(Effect.scoped(Effect.gen(function*() {
      yield* replica.follow(mainRoom, ({ state }) => shown = state)
      while (yield* report) yield* Effect.sleep(Duration.millis(reportEveryMs))
      isReporting = false
      shown = null
    })))
  })

  const reserve: RoomFinderService["quickMatch"] = Effect.fnUntraced(function*(token, options, except) {
    const id = idOf(hashToken(token))
    for (let sentAtMs = -Infinity;; yield* Effect.sleep(Duration.millis(reservationCheckEveryMs))) {
      yield* wake
      const atMs = yield* Clock.currentTimeMillis
      const queue = shown?.queue ?? Queue.empty
      const asked = { _tag: "reserve", id, options, except, fresh: createQuickRoom(randomBytes), atMs } as const
      const reserved = QuickMatch.roomOf(shown?.fillings ?? [], asked)
      // The room from which the player has gone to a match would lead back to that match.
      const request = reserved !== null && Queue.hasWaitedIn(queue, id, reserved, atMs)
        ? { ...asked, except: reserved }
        : asked
      const waitsIn = Queue.roomOf(queue, id, options, atMs)
      const room = waitsIn !== null && waitsIn !== request.except
        ? waitsIn
        : QuickMatch.roomOf(shown?.fillings ?? [], request)
      if (room !== null) return room
      if (shown === null || Math.abs(atMs - sentAtMs) < askAgainMs) continue
      sentAtMs = atMs
      yield* submit(request)
    }
  })

  const yielded = new WeakSet<object>()
  const betterRoom: RoomFinderService["betterRoom"] = Effect.fnUntraced(function*(room, waiter) {
    const { avoided, connection } = waiter
    let basis = undefined as string | undefined
    let sinceMs = 0
    while (true) {
      // All players of a room decide at the same instant, before the first one's move changes the plan.
      yield* Effect.sleep(Duration.millis(planEveryMs - (yield* Clock.currentTimeMillis) % planEveryMs))
      const atMs = yield* Clock.currentTimeMillis
      const state = replica.now(room)
      const seat = waiter.seat()
      if (seat === null) return yield* Effect.never
      if (state === null) continue
      if (hasBegun(state, seat)) return room
      yield* wake
      const isFree = mayDisband(state)
      const isHeldUp = isStalled(game, state) || (isBlocked(game, state) && state.match!.ready.includes(seat))
      if (isFree && isHeldUp) return null
      const move = isFree ? moveOf(game, shown?.fillings ?? [], state, { avoided, seat }, atMs) : null
      if (move?.basis !== basis) {
        basis = move?.basis
        sinceMs = atMs
      }
      if (move === null || Math.abs(atMs - sinceMs) < move.afterMs - planEveryMs / 2) continue
      if (move.isYielding && yielded.has(connection)) continue
      if (move.isYielding) yielded.add(connection)
      return move.to
    }
  })
  return { betterRoom, reserve, run, shown: () => shown, wake }
})

const checkEveryMs = 50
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
  const game = yield* CurrentGame
  const { betterRoom, reserve, run, shown, wake } = yield* makeQuickMatching(replica, server)
  const queue = Queueing.make({ game, open: rest.open, replica, run, server, shown, wake })
  const code = Effect.sync(() => roomOfCode(createCode(randomBytes)))
  return RoomFinder.of({
    ...rest,
    // A player who has changed nodes may be the only one waiting in the room, so this node has to report on it.
    exists: (room) => Effect.tap(exists(room), (isThere) => isThere && isQuickRoom(room) ? wake : Effect.void),
    unusedCode: Effect.repeat(code, { while: isTaken }),
    quickMatch: reserve,
    betterRoom: game.queue === undefined ? betterRoom : queue.betterRoom,
    makeParty: queue.makeParty
  })
})

/** `isClosed` is true for a room that exists, but that the engine cannot load. */
export const makeOnNode = Effect.fnUntraced(function*(isClosed: (room: RoomId) => boolean) {
  const [client, election, server] = yield* Effect.all([GameClient, Election, GameServer])
  const replica = yield* Replica
  const sleeping = yield* Sleeping
  const cannotLoad = (room: RoomId): boolean =>
    replica.update().opaque?.().some((state) => state.room === room) === true ||
    isClosed(room)
  const isThere = (room: RoomId): boolean =>
    replica.now(room)?.ended === false || sleeping?.has(room) === true || cannotLoad(room)
  const pause = Effect.sleep(Duration.millis(checkEveryMs))

  const exists = Effect.fnUntraced(function*(room: RoomId) {
    for (let waitedMs = 0; !isThere(room); yield* pause) {
      const { reign, role } = election.now()
      const isCurrent = role !== "electing" && replica.update().hasRules &&
        (cannotLoad(mainRoom) || replica.now(mainRoom)?.reign.epoch === reign?.epoch)
      waitedMs = isCurrent ? waitedMs + checkEveryMs : 0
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
    keepOpen: (room) => background("room keeper", Effect.repeat(askFor(room), Schedule.spaced(emptyRoomMs / 4)))
  })
})

export const layerTicking = Layer.scoped(
  RoomFinder,
  Effect.flatMap(RoomOrdering, ({ blocking }) => makeOnNode((room) => blocking.rooms.isClosed(room)))
)
