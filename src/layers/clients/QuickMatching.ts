/** A node's or gateway's side of quick match: it asks the main room's host for reservations, and reports on rooms. */
import { Clock, Duration, Effect } from "effect"
import { hasBegun, idOf, isStalled, mayDisband, moveOf } from "../../core/host/WaitingRooms.ts"
import { phaseOf } from "../../core/room/Phase.ts"
import * as QuickMatch from "../../core/room/QuickMatch.ts"
import type { RoomState } from "../../core/room/Room.ts"
import * as Seats from "../../core/room/Seats.ts"
import type { AnyGame } from "../../games/Game.ts"
import { mainRoom } from "../../protocol/Ids.ts"
import type { MatchRequest } from "../../protocol/QuickMatch.ts"
import { createQuickRoom, isQuickRoom } from "../../protocol/Unlisted.ts"
import type { RoomFinderService } from "../../services/clients/RoomFinder.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { runner } from "../../services/node/Organs.ts"
import * as Supervision from "../faults/Supervision.ts"
import { select } from "../queues/Select.ts"
import type { RequestTarget, Rooms } from "./RoomAccess.ts"
import { hashToken, randomBytes } from "./Tokens.ts"

const [askAgainMs, lookEveryMs, reportEveryMs, checkViewsEveryMs] = [200, 20, 100, 1_000]
const planEveryMs = 250

const reportOf = (game: AnyGame, state: RoomState, atMs: number, hasView: boolean): MatchRequest => ({
  _tag: "report",
  room: state.room,
  options: state.options ?? {},
  seq: state.seq,
  // Bots make way for a newcomer.
  seated: state.seats.filter(({ profile }) => !profile.bot).map(({ tokenHash }) => idOf(tokenHash)),
  isOpen: hasView && Seats.admits(game, state.match) && state.moderation?.isLocked !== true && phaseOf(state).isOpen &&
    !state.suspended && !isStalled(game, state),
  atMs
})

export const make = Effect.fnUntraced(function*(replica: Rooms, server: Pick<RequestTarget, "submit">) {
  const game = yield* CurrentGame
  const run = yield* runner("quick match")
  const submit = (request: MatchRequest) =>
    server.submit((reign) => ({ _tag: "match", reign, room: mainRoom, request }))
  /** The main room as clients may see it, so that an answer survives a failover. */
  let shown: RoomState | null = null
  let isReporting = false
  let askedAtMs = -Infinity
  const { views } = (yield* Supervision.ofNode).supervisor
  let unviewable = { rooms: views.failing([]), atMs: -Infinity }
  const quickRooms = select(replica, ({ room }) => isQuickRoom(room) || undefined)
  const joinable = select(
    replica,
    (state) =>
      isQuickRoom(state.room) && QuickMatch.matters(game, [], reportOf(game, state, 0, true)) ? state : undefined
  )

  const report = Effect.gen(function*() {
    const [atMs, main] = [yield* Clock.currentTimeMillis, replica.now(mainRoom)]
    const all = yield* quickRooms
    const listed = new Set(main?.fillings?.map(({ room }) => room))
    // No other room's report would matter.
    const rooms = [...new Set([...yield* joinable, ...[...listed].flatMap((room) => replica.now(room) ?? [])])]
    if (Math.abs(atMs - unviewable.atMs) >= checkViewsEveryMs) {
      unviewable = { rooms: views.failing(rooms.filter(({ nextSeat }) => nextSeat > 1)), atMs }
    }
    for (
      const request of main === null
        ? []
        : rooms.map((state) => reportOf(game, state, atMs, !unviewable.rooms.has(state.room)))
    ) {
      if (QuickMatch.matters(game, main!.fillings ?? [], request)) yield* submit(request)
    }
    return all.length > 0 || atMs - askedAtMs < QuickMatch.reservedForMs
  })

  /** Follows the main room and reports, for as long as this node has anything to do with quick match. */
  const wake = Effect.map(Clock.currentTimeMillis, (nowMs) => {
    askedAtMs = nowMs
    if (isReporting) return
    isReporting = true
    run(Effect.scoped(Effect.gen(function*() {
      yield* replica.follow(mainRoom, ({ state }) => shown = state)
      while (yield* report) yield* Effect.sleep(Duration.millis(reportEveryMs))
      ;[isReporting, shown] = [false, null]
    })))
  })

  const reserve: RoomFinderService["quickMatch"] = Effect.fnUntraced(function*(token, options, except) {
    const id = idOf(hashToken(token))
    for (let sentAtMs = -Infinity;; yield* Effect.sleep(Duration.millis(lookEveryMs))) {
      yield* wake
      const atMs = yield* Clock.currentTimeMillis
      const request = { _tag: "reserve", id, options, except, fresh: createQuickRoom(randomBytes), atMs } as const
      const room = QuickMatch.roomOf(shown?.fillings ?? [], request)
      if (room !== null) return room
      if (shown === null || Math.abs(atMs - sentAtMs) < askAgainMs) continue
      sentAtMs = atMs
      yield* submit(request)
    }
  })

  const yielded = new WeakSet<object>()
  const betterRoom: RoomFinderService["betterRoom"] = Effect.fnUntraced(function*(room, waiter) {
    const { avoided, connection } = waiter
    let [basis, sinceMs] = [undefined as string | undefined, 0]
    while (true) {
      // All players of a room decide at the same instant, before the first one's move changes the plan.
      yield* Effect.sleep(Duration.millis(planEveryMs - (yield* Clock.currentTimeMillis) % planEveryMs))
      const [atMs, state, seat] = [yield* Clock.currentTimeMillis, replica.now(room), waiter.seat()]
      if (seat === null) return yield* Effect.never
      if (state === null) continue
      if (hasBegun(state, seat)) return room
      yield* wake
      const isFree = mayDisband(state)
      if (isFree && isStalled(game, state)) return null
      const move = isFree ? moveOf(game, shown?.fillings ?? [], state, { avoided, seat }, atMs) : null
      if (move?.basis !== basis) [basis, sinceMs] = [move?.basis, atMs]
      if (move === null || Math.abs(atMs - sinceMs) < move.afterMs - planEveryMs / 2) continue
      if (move.isYielding && yielded.has(connection)) continue
      if (move.isYielding) yielded.add(connection)
      return move.to
    }
  })
  return { betterRoom, reserve, wake }
})
