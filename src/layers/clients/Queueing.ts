/** A node's or gateway's side of the queue (see `protocol/Queue`). Each waiting player's request does the work for their room. */
import { Clock, Duration, Effect } from "effect"
import { hasBegun } from "../../core/host/WaitingRooms.ts"
import { idOf, isWaitingRoom, partiesIn } from "../../core/room/queue/Lineups.ts"
import * as Queue from "../../core/room/queue/Queue.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import type { Pairing, QueueRequest } from "../../protocol/Queue.ts"
import { createQuickRoom } from "../../protocol/Unlisted.ts"
import type { RoomFinderService } from "../../services/clients/RoomFinder.ts"
import type { RequestTarget, Rooms } from "./RoomAccess.ts"
import { randomBytes } from "./Tokens.ts"

const lookEveryMs = 250
const askAgainMs = 50
/** After this, the player's request looks whether the pairing still holds. */
const openWithinMs = 2_000

export interface Dependencies extends Pick<RoomFinderService, "open"> {
  readonly game: AnyGame
  readonly replica: Rooms
  readonly server: Pick<RequestTarget, "submit">
  /** Makes this node follow the main room for a while. */
  readonly wake: Effect.Effect<void>
  /** The main room as clients may see it, so that a pairing survives a failover. */
  readonly shown: () => RoomState | null
}

export const make = (
  { game, open, replica, server, shown, wake }: Dependencies
): Pick<RoomFinderService, "betterRoom" | "makeParty"> => {
  let pairedAtMs = -Infinity

  const submit = (room: RoomId, request: QueueRequest): Effect.Effect<void> =>
    Effect.suspend(() => {
      const state = replica.now(room)
      return state !== null && Queue.matters(game, state, request)
        ? server.submit((reign) => ({ _tag: "match", reign, room, request }))
        : Effect.void
    })

  /** Repeats the request until clients may see its result. */
  const apply = Effect.fnUntraced(function*(room: RoomId, request: QueueRequest) {
    const done = Effect.unsafeMakeLatch()
    yield* replica.follow(room, ({ state }) => state.ended || Queue.matters(game, state, request) || done.unsafeOpen())
    yield* Effect.raceFirst(
      done.await,
      Effect.forever(Effect.zipRight(submit(room, request), Effect.sleep(askAgainMs)))
    )
  }, Effect.scoped)

  const prepare = ({ lineup, options, room }: Pairing): Effect.Effect<boolean> =>
    Effect.isSuccess(
      Effect.timeout(Effect.zipRight(open(room, options), apply(room, { _tag: "line-up", lineup })), openWithinMs)
    )

  /** `leaver` has just stopped waiting, which the room may not show yet. */
  const report = (state: RoomState, atMs: number, leaver?: string): Effect.Effect<void> => {
    const parties = partiesIn(game, state, atMs).filter(({ members }) => !members.some((id) => id === leaver))
    return submit(mainRoom, {
      _tag: "wait",
      room: state.room,
      seq: state.seq,
      options: state.options ?? {},
      parties,
      atMs
    })
  }

  const pair = (atMs: number): Effect.Effect<void> => {
    if (Math.abs(atMs - pairedAtMs) < lookEveryMs) return Effect.void
    pairedAtMs = atMs
    return submit(mainRoom, { _tag: "pair", fresh: createQuickRoom(randomBytes), atMs })
  }

  const now = Effect.map(Clock.currentTimeMillis, Math.round)

  const betterRoom: RoomFinderService["betterRoom"] = Effect.fnUntraced(function*(room, waiter) {
    let last = null as { readonly state: RoomState; readonly id: string } | null
    // A gateway soon stops following a room that its last player has left, so this is its only chance to say so.
    const withdraw = Effect.flatMap(
      now,
      (atMs) => last ? report(replica.now(room) ?? last.state, atMs, last.id) : Effect.void
    )
    const search = Effect.gen(function*() {
      for (;; yield* Effect.sleep(Duration.millis(lookEveryMs))) {
        const seat = waiter.seat()
        if (seat === null) return null
        const state = replica.now(room)
        const record = state?.seats.find((one) => one.seat === seat)
        if (state === null || record === undefined) continue
        if (state.match?.stage !== "over" && hasBegun(state, seat)) return room
        const atMs = yield* now
        yield* submit(room, { _tag: "disband", atMs })
        if (!isWaitingRoom(game, state)) continue
        yield* wake
        last = { state, id: idOf(record.tokenHash) }
        const pairing = Queue.pairingOf(shown()?.queue, last.id, room, atMs)
        if (pairing === null) yield* Effect.zipRight(report(state, atMs), pair(atMs))
        else if (yield* prepare(pairing)) return pairing.room
      }
    })
    return (yield* Effect.ensuring(search, withdraw)) ?? (yield* Effect.never)
  })

  return { betterRoom, makeParty: (room) => apply(room, { _tag: "party" }) }
}
