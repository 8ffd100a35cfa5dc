/** Answers clients that look for a room, and limits how fast a player can guess the codes of unlisted ones. */
import { Duration, Effect, Option } from "effect"
import * as Boundary from "../../../core/host/sequencer/Boundary.ts"
import { isCorrespondence, isLive } from "../../../core/host/WaitingRooms.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import { tokenOfAccount } from "../../../core/room/SeatTokens.ts"
import { mainRoom, type RoomId } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { OwnRoomCursor } from "../../../protocol/OwnRoomOrder.ts"
import type { ClientMessage, NodeMessage } from "../../../protocol/Session.ts"
import type { Refusal } from "../../../protocol/Subscription.ts"
import { codeOfRoom, isQuickRoom } from "../../../protocol/Unlisted.ts"
import { SeatError } from "../../../services/clients/GameClient.ts"
import { OwnRooms } from "../../../services/clients/OwnRooms.ts"
import type { RoomFinderService } from "../../../services/clients/RoomFinder.ts"
import { ServedClient } from "../../../services/clients/ServedClient.ts"
import type { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { retry } from "../../network/queues/Retry.ts"
import type { AddressQuotas } from "./AddressQuotas.ts"
import { type ClientSession, encode } from "./ClientSession.ts"

type Find = Extract<ClientMessage, { readonly _tag: "find" }>
type Result = Extract<NodeMessage, { readonly _tag: "found" }>["result"]
type Problem = Extract<Result, { readonly reason: string }>

const askAgainMs = 1_000

const tooMany: Problem = {
  reason: "busy",
  detail: "Too many wrong codes have been tried from your network. Wait a moment."
}
const badOptions: Problem = { reason: "invalid", detail: "The game on the server does not accept these options." }
const noAccounts: Problem = {
  reason: "invalid",
  detail: "Listing a player's rooms needs accounts, but the server file has no onAuth."
}
const stalled: Problem = { reason: "no-room", detail: "The other players of this room are away." }
const noList: Problem = { reason: "invalid", detail: "This server cannot list a player's rooms." }

const missing = (room: RoomId): Problem => ({
  reason: "no-room",
  detail: codeOfRoom(room) === null
    ? `There is no room "${room}".`
    : "No room has this code. It has a typing error, or its room has closed."
})

const problemOf = ({ detail, reason }: PlacementError | SeatError): Problem => ({
  // A runner that is away, or that has retired during a deploy, leaves the room out of this gateway's reach.
  reason: reason === "away" || reason === "version" ? "unreachable" : reason === "deleted" ? "no-room" : reason,
  detail
})

const isPassing = ({ reason }: Problem): boolean => reason === "busy" || reason === "unreachable"

/** For a problem of `existing` that is not passing. */
const seatErrorOf = ({ detail, reason }: Problem): SeatError =>
  new SeatError(reason === "no-room" ? { reason } : { reason: reason as Refusal, explanation: detail })

export const make = Effect.fnUntraced(function*(finder: RoomFinderService, quotas: AddressQuotas) {
  const game = yield* CurrentGame
  const gameClient = yield* ServedClient
  const ownRooms = Option.getOrNull(yield* Effect.serviceOption(OwnRooms))

  /** A guess is paid for in advance, because a client need not wait for its answer. */
  const existing = Effect.fnUntraced(function*({ source }: ClientSession, room: RoomId) {
    const cost = codeOfRoom(room) === null ? 0 : 1
    if (!quotas.guess(source, cost)) return yield* Effect.fail(tooMany)
    if (!(yield* Effect.mapError(finder.exists(room), problemOf))) return yield* Effect.fail(missing(room))
    quotas.guess(source, -cost)
    return room
  })

  const opened = ({ source }: ClientSession, room: RoomId, options: RoomOptions): Effect.Effect<RoomId, Problem> => {
    const reason = quotas.enter(room, source)
    return reason === null
      ? Effect.mapBoth(finder.open(room, options), { onSuccess: () => room, onFailure: problemOf })
      : Effect.fail({ reason, detail: new SeatError({ reason }).detail })
  }

  /** Quick match is decided in the main room. */
  const unlessBarred = <A>(finding: Effect.Effect<A, Problem>): Effect.Effect<A, Problem> =>
    Effect.raceFirst(finding, Effect.flip(Effect.map(gameClient.barred(mainRoom), problemOf)))

  const own = ({ access }: ClientSession, after: OwnRoomCursor | undefined): Effect.Effect<Result, Problem> =>
    access === null
      ? Effect.fail(noAccounts)
      : ownRooms === null
      ? Effect.fail(noList)
      : Effect.mapError(ownRooms.of(access.account.id, after), problemOf)

  const liveMatch = ({ access }: ClientSession, except: RoomId | null): Effect.Effect<RoomId | null, Problem> =>
    access === null || ownRooms === null || isCorrespondence(game)
      ? Effect.succeed(null)
      : Effect.mapBoth(ownRooms.of(access.account.id), {
        onSuccess: (rooms) => rooms.find((one) => one.room !== except && isLive(one))?.room ?? null,
        onFailure: problemOf
      })

  const better = (session: ClientSession, room: RoomId, avoided: ReadonlyArray<RoomId>): Effect.Effect<Result> => {
    const seat = () => session.room === room ? session.seating?.seat ?? null : null
    return Effect.map(finder.betterRoom(room, { avoided, connection: session, seat }), (found) => found ?? stalled)
  }

  const roomFor = (session: ClientSession, wanted: Find["wanted"]): Effect.Effect<Result, Problem> => {
    if (wanted._tag === "own") return own(session, wanted.after)
    if (wanted._tag === "existing") {
      const { room, waits } = wanted
      return waits !== undefined && isQuickRoom(room) ? better(session, room, waits.avoided) : existing(session, room)
    }
    const options = Boundary.options(game, { ...optionRulesOf(game)?.defaults, ...wanted.options })
    if (options === null) return Effect.fail(badOptions)
    const open = (room: RoomId) => opened(session, room, options)
    if (wanted._tag === "unlisted") return Effect.flatMap(Effect.mapError(finder.unusedCode, problemOf), open)
    const token = session.access === null ? wanted.token : tokenOfAccount(session.access.account)
    const search = Effect.flatMap(unlessBarred(finder.quickMatch(token, options, wanted.except)), open)
    return Effect.filterOrElse(unlessBarred(liveMatch(session, wanted.except)), (live) => live !== null, () => search)
  }

  return {
    find: (session: ClientSession, { id, wanted }: Find): Effect.Effect<void> =>
      Effect.map(
        Effect.merge(roomFor(session, wanted)),
        (result) => session.send(encode({ _tag: "found", id, result }))
      ),
    /** Null if a client may enter an unlisted room. It may be a player who reconnects, so it waits rather than fail. */
    refusalOf: (session: ClientSession, room: RoomId): Effect.Effect<SeatError | null> =>
      retry(existing(session, room), {
        while: (problem) =>
          isPassing(problem) ? Effect.as(Effect.sleep(Duration.millis(askAgainMs)), true) : Effect.succeed(false)
      }).pipe(Effect.match({ onFailure: seatErrorOf, onSuccess: () => null }))
  }
})
