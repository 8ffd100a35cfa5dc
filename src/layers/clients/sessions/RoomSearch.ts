/** Answers clients that look for a room, and limits how fast a player can guess the codes of unlisted ones. */
import { Clock, Duration, Effect, Option } from "effect"
import * as Boundary from "../../../core/host/sequencer/Boundary.ts"
import { isCorrespondence, isLive } from "../../../core/host/WaitingRooms.ts"
import { SourceBuckets } from "../../../core/network/admission/SourceBuckets.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import { isGuest, tokenOfAccount } from "../../../core/room/SeatTokens.ts"
import { mainRoom, type RoomId } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { OwnRoom } from "../../../protocol/OwnRoom.ts"
import { compareOwnRooms, cursorOf, type OwnRoomCursor, ownRoomsMax } from "../../../protocol/OwnRoomOrder.ts"
import type { ClientMessage, NodeMessage } from "../../../protocol/Session.ts"
import type { Refusal } from "../../../protocol/Subscription.ts"
import { codeOfRoom, isQuickRoom } from "../../../protocol/Unlisted.ts"
import { SeatError } from "../../../services/clients/GameClient.ts"
import { OwnRooms } from "../../../services/clients/OwnRooms.ts"
import { Guests, notRemembered, Players } from "../../../services/clients/Players.ts"
import type { RoomFinderService } from "../../../services/clients/RoomFinder.ts"
import type { RoomsError } from "../../../services/clients/RoomsError.ts"
import { ServedClient } from "../../../services/clients/ServedClient.ts"
import type { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { retry } from "../../network/queues/Retry.ts"
import type { AddressQuotas } from "./AddressQuotas.ts"
import { type Access, type ClientSession, encode, idsOf } from "./ClientSession.ts"
import * as ReplayRequests from "./ReplayRequests.ts"

type Find = Extract<ClientMessage, { readonly _tag: "find" }>
type Result = Extract<NodeMessage, { readonly _tag: "found" }>["result"]
type Problem = Extract<Result, { readonly reason: string }>

const askAgainMs = 1_000
/** For each address. A classroom reads its leaderboards all at once. */
const reads = { perSecond: 20, burst: 200 }

const tooMany: Problem = {
  reason: "busy",
  detail: "Too many wrong codes have been tried from your network. Wait a moment."
}
const badOptions: Problem = { reason: "invalid", detail: "The game on the server does not accept these options." }
const noAccounts: Problem = {
  reason: "invalid",
  detail: "Listing a player's rooms needs accounts, but the server file has no onAuth."
}
const noGuests: Problem = { reason: "invalid", detail: "A guest's link needs a server file with guests: true." }
const noQueue: Problem = { reason: "invalid", detail: "A party needs a game with a queue." }
const tooManyReads: Problem = {
  reason: "busy",
  detail: "Too many requests have come from your network. Wait a moment."
}
const notRead: Problem = { reason: "busy", detail: "The server cannot read its players' data now. Try again." }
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
  // A runner's own words are for its operator.
  detail: reason === "too-many-rooms" ? new SeatError({ reason }).detail : detail
})

const isPassing = ({ reason }: Problem): boolean => reason === "busy" || reason === "unreachable"

const firstPageOf = (lists: ReadonlyArray<ReadonlyArray<OwnRoom>>): ReadonlyArray<OwnRoom> =>
  [...new Map(lists.flat().reverse().map((one) => [one.room, one])).values()]
    .sort((a, b) => compareOwnRooms(cursorOf(a), cursorOf(b))).slice(0, ownRoomsMax)

/** For a problem of `existing` that is not passing. */
const seatErrorOf = ({ detail, reason }: Problem): SeatError =>
  new SeatError(reason === "no-room" ? { reason } : { reason: reason as Refusal, explanation: detail })

export const make = Effect.fnUntraced(function*(finder: RoomFinderService, quotas: AddressQuotas) {
  const game = yield* CurrentGame
  const gameClient = yield* ServedClient
  const askForReplay = yield* ReplayRequests.make
  const ownRooms = Option.getOrNull(yield* Effect.serviceOption(OwnRooms))
  const players = yield* Players
  const guests = yield* Guests
  const readers = new SourceBuckets(reads.perSecond, reads.burst)

  /** The account comes from the session, so a client cannot ask for another's data. */
  const remembered = Effect.fnUntraced(
    function*(
      { access, source }: ClientSession,
      wanted: Extract<Find["wanted"], { readonly _tag: "guest-link" | "leaderboard" | "player" }>
    ): Effect.fn.Return<Result, Problem | RoomsError> {
      const isLink = wanted._tag === "guest-link"
      if (access === null || players === null || (isLink ? guests === null : game.remembers === undefined)) {
        return isLink ? noGuests : { reason: "invalid", detail: notRemembered }
      }
      if (!source.isHere && !readers.take(source.name, 1, yield* Clock.currentTimeMillis)) return tooManyReads
      const { id } = access.account
      if (isLink) return yield* players.link(id, wanted.request)
      if (wanted._tag === "leaderboard") {
        const { after, around, board, limit } = wanted
        const page = yield* players.leaderboard(board, { after, around: around ? id : undefined, limit }, id)
        return { ...page, entries: page.entries.map(({ account: _, ...entry }) => entry) }
      }
      const data = yield* players.readOwn(id)
      return data === null ? notRead : { ...data, isGuest: isGuest(access.account) }
    },
    Effect.catchTag(
      "RoomsError",
      ({ detail, reason }): Effect.Effect<Problem> =>
        reason === "invalid" || reason === "refused"
          ? Effect.succeed({ reason, detail })
          : Effect.as(
            Effect.annotateLogs(Effect.logWarning("reading players' data failed"), { reason: detail }),
            notRead
          )
    )
  )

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

  /** The account takes over an alias's seat when it enters the room. */
  const roomsOf = (access: Access, after?: OwnRoomCursor): Effect.Effect<ReadonlyArray<OwnRoom>, Problem> =>
    ownRooms === null ? Effect.fail(noList) : Effect.mapBoth(
      Effect.forEach(idsOf(access), (id) => ownRooms.of(id, after), { concurrency: 4 }),
      { onSuccess: (lists) => lists.length === 1 ? lists[0]! : firstPageOf(lists), onFailure: problemOf }
    )

  const own = ({ access }: ClientSession, after: OwnRoomCursor | undefined): Effect.Effect<Result, Problem> =>
    access === null ? Effect.fail(noAccounts) : roomsOf(access, after)

  const liveMatch = ({ access }: ClientSession, except: RoomId | null): Effect.Effect<RoomId | null, Problem> =>
    access === null || ownRooms === null || isCorrespondence(game)
      ? Effect.succeed(null)
      : Effect.map(roomsOf(access), (rooms) => rooms.find((one) => one.room !== except && isLive(one))?.room ?? null)

  const better = (session: ClientSession, room: RoomId, avoided: ReadonlyArray<RoomId>): Effect.Effect<Result> => {
    const seat = () => session.room === room ? session.seating?.seat ?? null : null
    return Effect.map(finder.betterRoom(room, { avoided, connection: session, seat }), (found) => found ?? stalled)
  }

  const roomFor = (session: ClientSession, wanted: Find["wanted"]): Effect.Effect<Result, Problem> => {
    if (wanted._tag === "replay") return Effect.map(askForReplay(session, wanted.query), (replay) => ({ replay }))
    if (wanted._tag === "own") return own(session, wanted.after)
    if (wanted._tag === "player" || wanted._tag === "leaderboard" || wanted._tag === "guest-link") {
      return remembered(session, wanted)
    }
    if (wanted._tag === "existing") {
      const { room, waits } = wanted
      const mayWait = isQuickRoom(room) || (game.queue !== undefined && session.room === room)
      return waits !== undefined && mayWait ? better(session, room, waits.avoided) : existing(session, room)
    }
    const options = Boundary.options(game, { ...optionRulesOf(game)?.defaults, ...wanted.options })
    if (options === null) return Effect.fail(badOptions)
    const open = (room: RoomId) => opened(session, room, options)
    if (wanted._tag === "unlisted") {
      const created = Effect.flatMap(Effect.mapError(finder.unusedCode, problemOf), open)
      if (wanted.isParty === undefined) return created
      return game.queue === undefined ? Effect.fail(noQueue) : Effect.tap(created, finder.makeParty)
    }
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
