/**
 * A node's or gateway's side of the queue (see `protocol/Queue`). One loop serves all its waiting players: it keeps their rooms'
 * rosters, reports the changes to the main room, proposes matches, and wakes the players who have to move.
 */
import { Array as Arr, Clock, Deferred, Effect, Encoding, Exit } from "effect"
import { hasBegun } from "../../core/host/WaitingRooms.ts"
import * as MatchRequests from "../../core/room/MatchRequests.ts"
import { idOf, isWaitingRoom } from "../../core/room/queue/Lineups.ts"
import * as Parties from "../../core/room/queue/Parties.ts"
import * as Queue from "../../core/room/queue/Queue.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import {
  batchMax,
  type Pairing,
  type PartyRequest,
  type Queue as QueueState,
  type Report,
  type WaitingRoom
} from "../../protocol/Queue.ts"
import type { MatchRequest } from "../../protocol/QuickMatch.ts"
import type { RoomFinderService, Waiter } from "../../services/clients/RoomFinder.ts"
import * as Matchmaking from "./Matchmaking.ts"
import type { RequestTarget, Rooms } from "./RoomAccess.ts"
import { randomBytes } from "./Tokens.ts"

const lookEveryMs = 250
/** A look that has sent something is followed by an early one, which finds the result. A long list would make that too costly. */
const followUpMs = 40
const shortListMax = 250
const askAgainMs = 50
/** Skipping this many rooms costs about as much as looking into one. */
const skippedPerStep = 10
/** After this, the player's request looks whether the pairing still holds. */
const openWithinMs = 2_000

export interface Dependencies extends Pick<RoomFinderService, "open"> {
  readonly game: AnyGame
  readonly replica: Pick<Rooms, "follow" | "now">
  readonly server: Pick<RequestTarget, "submit">
  /** Makes this node follow the main room for a while. */
  readonly wake: Effect.Effect<void>
  /** The main room as clients may see it, so that a pairing survives a failover. */
  readonly shown: () => RoomState | null
  readonly run: (task: Effect.Effect<void>) => void
}

/** The room to go to, the pairing to prepare first, or null if the player has lost the seat. */
type Turn = RoomId | NonNullable<ReturnType<typeof Queue.pairingOf>> | null

/** A room in which some of this node's players wait. */
interface Attended {
  readonly waiters: Map<Waiter, Deferred.Deferred<Turn> | null>
  /** Since when this node has missed each absent member. */
  absent: ReadonlyMap<string, number>
  /** Set if the last look found nothing to do, and only a change in the room or in its entry can alter that. */
  settled: { readonly state: RoomState; readonly entry: WaitingRoom | null } | null
}

export const make = (
  { game, open, replica, run, server, shown, wake }: Dependencies
): Pick<RoomFinderService, "betterRoom" | "makeParty"> => {
  const by = Encoding.encodeHex(randomBytes(8))
  const rooms = new Map<RoomId, Attended>()
  let isRunning = false

  const send = (room: RoomId, request: MatchRequest): Effect.Effect<void> =>
    server.submit((reign) => ({ _tag: "match", reign, room, request }))

  const matters = (room: RoomId, request: PartyRequest): boolean => {
    const state = replica.now(room)
    return state !== null && MatchRequests.matters(game, state, request)
  }

  /** Repeats the request until clients may see that it has no further effect. */
  const apply = Effect.fnUntraced(function*(room: RoomId, request: PartyRequest) {
    const done = Effect.unsafeMakeLatch()
    yield* replica.follow(room, ({ state }) => {
      if (!state.ended && !MatchRequests.matters(game, state, request)) done.unsafeOpen()
    })
    const submit = Effect.suspend(() => matters(room, request) ? send(room, request) : Effect.void)
    yield* Effect.raceFirst(done.await, Effect.forever(Effect.zipRight(submit, Effect.sleep(askAgainMs))))
  }, Effect.scoped)

  /** Opens the match's room, and records in the waiting room that the party goes there, unless it has changed or cancelled. */
  const depart = (from: RoomId, { lineup, options, room }: Pairing, members: ReadonlyArray<string>) =>
    Effect.all([
      open(room, options),
      apply(room, { _tag: "line-up", lineup, hasRoster: true }),
      apply(from, { _tag: "depart", members, to: room })
    ]).pipe(Effect.timeout(openWithinMs), Effect.ignore)

  const turnOf = (state: RoomState, waiter: Waiter, atMs: number): Turn | undefined => {
    const record = state.seats.find(({ seat }) => seat === waiter.seat())
    if (record === undefined) return undefined
    if (state.match?.stage !== "over" && hasBegun(state, record.seat)) return state.room
    const destination = Parties.destinationOf(state, record)
    if (destination !== null) return destination
    const found = Queue.pairingOf(shown()?.queue ?? Queue.empty, idOf(record.tokenHash), state.room, atMs)
    const request = found && { _tag: "depart", members: found.members, to: found.pairing.room } as const
    return request !== null && MatchRequests.matters(game, state, request) ? found : undefined
  }

  /** The requests that the room itself needs. */
  const upkeepOf = (attended: Attended, state: RoomState, atMs: number): ReadonlyArray<PartyRequest> => {
    if (state.roster === undefined) return state.lineup ?? isWaitingRoom(game, state) ? [{ _tag: "roster" }] : []
    attended.absent = new Map(
      Parties.absentIn(state).map((id) => [id, Math.min(attended.absent.get(id) ?? atMs, atMs)])
    )
    const overdue = [...attended.absent].filter(([, sinceMs]) => atMs - sinceMs >= Parties.absenceMs)
    const requests = [...overdue.map(([id]) => ({ _tag: "drop", id } as const)), { _tag: "disband", atMs } as const]
    return requests.filter((request) => MatchRequests.matters(game, state, request))
  }

  /** Yields the rooms' requests and reports, and null for a room that has none. */
  function* attendAll(queue: QueueState, atMs: number): Generator<Report | Effect.Effect<void> | null> {
    const paired = Queue.pairedRooms(queue, atMs)
    let skipped = 0
    for (const [room, attended] of rooms) {
      for (const [waiter, waiting] of attended.waiters) {
        if (waiting !== null && waiter.seat() === null) Deferred.unsafeDone(waiting, Exit.succeed(null))
      }
      const state = replica.now(room)
      if (state === null) continue
      const entry = Queue.entryOf(queue, room, atMs)
      if (attended.settled?.state === state && attended.settled.entry === entry && !paired.has(room)) {
        if (++skipped % skippedPerStep === 0) yield null
        continue
      }
      for (const [waiter, waiting] of attended.waiters) {
        const turn = waiting === null ? undefined : turnOf(state, waiter, atMs)
        if (turn !== undefined) Deferred.unsafeDone(waiting!, Exit.succeed(turn))
      }
      const requests = upkeepOf(attended, state, atMs)
      for (const request of requests) yield send(room, request)
      const report = {
        room,
        seq: state.seq,
        options: state.options ?? {},
        parties: Parties.partiesIn(game, state, atMs)
      }
      const isNews = Queue.isNews(queue, by, report, atMs)
      const isTimed = attended.absent.size > 0 || (state.lineup !== undefined && !state.lineup.isDisbanded) ||
        (entry !== null && entry.by !== by)
      attended.settled = isNews || isTimed || requests.length > 0 ? null : { state, entry }
      yield isNews ? report : null
    }
  }

  /** The reports that withdraw this node's rooms in which its players no longer wait. */
  const withdrawalsFrom = (queue: QueueState): ReadonlyArray<Report> =>
    queue.waiting.filter((one) => one.by === by && one.parties.length > 0 && !rooms.has(one.room))
      .map(({ options, room, seq }) => ({ room, seq, options, parties: [] }))

  const propose = Matchmaking.make(game, (request) => send(mainRoom, request))

  /** Returns the time until the next look, or null if there is nothing left to do. */
  const look = Effect.gen(function*() {
    if (rooms.size > 0) yield* wake
    const queue = shown()?.queue ?? Queue.empty
    const atMs = Math.round(yield* Clock.currentTimeMillis)
    const results = yield* Matchmaking.inSlices(attendAll(queue, atMs))
    const reports = [...withdrawalsFrom(queue)]
    for (const result of results) {
      if (Effect.isEffect(result)) yield* result
      else reports.push(result)
    }
    const needsLease = Queue.needsRenewal(queue, by, atMs) &&
      queue.waiting.some((one) => one.by === by && one.parties.length > 0)
    for (const some of reports.length === 0 && needsLease ? [[]] : Arr.chunksOf(reports, batchMax)) {
      yield* send(mainRoom, { _tag: "waiting", by, rooms: some, atMs })
      yield* Matchmaking.pause
    }
    const hasProposed = rooms.size > 0 && (yield* propose(shown()?.queue ?? queue, atMs))
    if (rooms.size === 0 && reports.length === 0) return null
    const hasSent = hasProposed || results.length > 0
    return hasSent && rooms.size + queue.waiting.length <= shortListMax ? followUpMs : lookEveryMs
  })

  const start = (): void => {
    if (isRunning) return
    isRunning = true
    run(Effect.gen(function*() {
      for (let waitMs = yield* look; waitMs !== null || rooms.size > 0; waitMs = yield* look) {
        yield* Effect.sleep(waitMs ?? followUpMs)
      }
      isRunning = false
    }))
  }

  const betterRoom: RoomFinderService["betterRoom"] = (room, waiter) =>
    Effect.acquireUseRelease(
      Effect.sync(() => {
        const attended: Attended = rooms.get(room) ??
          { waiters: new Map(), absent: new Map(), settled: null }
        rooms.set(room, attended)
        attended.waiters.set(waiter, null)
        return attended
      }),
      Effect.fnUntraced(function*(attended) {
        const { waiters } = attended
        while (true) {
          const waiting = yield* Deferred.make<Turn>()
          waiters.set(waiter, waiting)
          attended.settled = null
          start()
          const turn = yield* waiting
          if (turn === null || typeof turn === "string") return turn
          waiters.set(waiter, null)
          yield* depart(room, turn.pairing, turn.members)
          const state = replica.now(room)
          const next = state && turnOf(state, waiter, yield* Clock.currentTimeMillis)
          if (typeof next === "string") return next
        }
      }),
      ({ waiters }) => Effect.sync(() => waiters.delete(waiter) && waiters.size === 0 && rooms.delete(room))
    ).pipe(Effect.flatMap((found) => found === null ? Effect.never : Effect.succeed(found)))

  return {
    betterRoom,
    makeParty: (room) => Effect.zipRight(apply(room, { _tag: "party" }), apply(room, { _tag: "roster" }))
  }
}
