/**
 * Adapts a gateway's rooms for its `GameClient`: a room is followed while a client watches it, and opened when a client
 * wants to play.
 */
import { Deferred, Effect, Either, FiberId, PubSub, Stream } from "effect"
import { trackerOf } from "../../../core/replication/RoomStore.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { Epoch, RoomId } from "../../../protocol/Ids.ts"
import { shardedRoomsMax } from "../../../protocol/Limits.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { awaitsRepair } from "../../../protocol/Subscription.ts"
import { isBackendRoom } from "../../../protocol/Unlisted.ts"
import { SeatError } from "../../../services/clients/GameClient.ts"
import type { PlacementError, RoomPlacementService } from "../../../services/cluster/RoomPlacement.ts"
import { refusalsMax } from "../../../services/GameServer.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import type { RequestTarget, Rooms } from "../../clients/RoomAccess.ts"
import { Supervision } from "../../hosting/faults/Supervision.ts"
import { idleUntil } from "../../hosting/LastHeard.ts"
import * as RoomEnds from "../../hosting/RoomEnds.ts"
import { ShownRooms } from "../../hosting/ShownRooms.ts"
import * as StateAudit from "../../hosting/StateAudit.ts"
import { handleEach } from "../../network/queues/HandleEach.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import type { Post } from "../placement/Post.ts"
import { isAbsent, unloadable } from "../placement/RoomEntity.ts"
import { refreshEveryMs } from "../placement/ShardingLinks.ts"
import * as UndoneRooms from "../rooms/UndoneRooms.ts"
import type { Measure } from "../status/ClusterMetrics.ts"
import { type Attached, AttachedRooms } from "./AttachedRooms.ts"

const outdated = (): SeatError => new SeatError({ reason: "outdated" })

/**
 * Reports the rooms that a gateway's version of the game cannot show. A refusal is not remembered, because a repaired
 * migration can open the room at the next attempt.
 */
class BarredRooms {
  private readonly waiting = new WeakMap<Attached, Deferred.Deferred<SeatError>>()

  /** `state` is the room's latest, if any. */
  await(attached: Attached, state: RoomState | null): Effect.Effect<SeatError> {
    if (state?.sealed !== undefined) return Effect.succeed(outdated())
    const next = this.waiting.getOrInsertComputed(attached, () => Deferred.unsafeMake<SeatError>(FiberId.none))
    return Deferred.await(next)
  }

  /** Call it after the state has been published. */
  shown(attached: Attached, { sealed }: RoomState): void {
    if (sealed !== undefined) this.bar(attached, outdated())
  }

  refused(attached: Attached, { detail, reason }: PlacementError): void {
    if (reason === "outdated") this.bar(attached, outdated())
    else if (awaitsRepair(reason)) this.bar(attached, new SeatError({ reason, explanation: detail }))
  }

  private bar(attached: Attached, error: SeatError): void {
    const next = this.waiting.get(attached)
    this.waiting.delete(attached)
    if (next !== undefined) Deferred.unsafeDone(next, Effect.succeed(error))
  }
}

/** Maximum concurrent entity calls. */
const callsMax = 32

/** Sends clients' requests to the rooms' owners. A request for a seat in a room that is not attached opens it. */
const requestsFor = Effect.fnUntraced(function*(
  rooms: AttachedRooms,
  refusals: PubSub.PubSub<Stream.Stream.Success<RequestTarget["refusals"]>>,
  refused: Pick<WeakMap<Attached, SeatError["reason"]>, "get">
) {
  const links = yield* PeerLinks
  const { peerId } = yield* NodeIdentity
  /** A placeholder: the real `Reign` depends on the message's room and is filled in afterwards. */
  const unknown = { epoch: 0 as Epoch, host: peerId }
  const requests: RequestTarget = {
    refusals: Stream.fromPubSub(refusals),
    submit: (say) =>
      Effect.suspend(() => {
        const message = say(unknown)
        const state = rooms.stateOf(message.room)
        if (message._tag !== "open-room") rooms.expect(message.room)
        if (state !== null) return links.send(state.reign.host, "input", { ...message, reign: state.reign })
        if (message._tag !== "take-seat" && message._tag !== "open-room") return Effect.void
        if (!rooms.all.has(message.room) && message._tag === "open-room" && rooms.all.size >= rooms.logApplier.limit) {
          return Effect.void
        }
        const attached = rooms.want(message.room)
        const isNews = attached.options === undefined
        attached.options = message.options ?? attached.options ?? null
        if (isNews) rooms.watch(message.room)
        const reason = refused.get(attached)
        return reason !== undefined && message._tag === "take-seat"
          ? refusals.publish({ ...message, reason })
          : Effect.void
      }),
    submitNow: (say) => {
      const message = say(unknown)
      const state = rooms.stateOf(message.room)
      if (state !== null) links.sendNow(state.reign.host, "input", { ...message, reign: state.reign })
      return state !== null
    }
  }
  return requests
})

/** A gateway that still holds a room may have missed its end. It must not reopen one that was deleted, or is a backend's. */
const place = (
  placement: RoomPlacementService,
  rooms: AttachedRooms,
  room: RoomId,
  options: RoomOptions | null | undefined
): Effect.Effect<unknown, PlacementError> => {
  const held = rooms.stateOf(room)
  if (options === undefined) return placement.attach(room)
  if (held === null) return placement.open(room, options)
  return Effect.catchIf(
    placement.attach(room),
    isAbsent,
    ({ reason }) =>
      reason === "deleted" || isBackendRoom(room)
        ? Effect.sync(() => rooms.close(held))
        : placement.open(room, options)
  )
}

/** A call just after a shard has moved can reach its former owner, so the first retry in each epoch comes early. */
const earlyRetries = (rooms: AttachedRooms) => {
  const retried = new WeakMap<Attached, number | undefined>()
  return (room: RoomId, attached: Attached): Effect.Effect<void> => {
    if (retried.get(attached) === attached.reign?.epoch) return Effect.void
    retried.set(attached, attached.reign?.epoch)
    return Effect.delay(Effect.sync(() => rooms.watch(room)), refreshEveryMs)
  }
}

export const make = Effect.fnUntraced(
  function*(group: string, post: Post, placement: RoomPlacementService, measure: Measure) {
    const [game, known, links] = yield* Effect.all([CurrentGame, KnownRegistry, PeerLinks])
    const notices = yield* PubSub.sliding<Stream.Stream.Success<Rooms["notices"]>>(2 * shardedRoomsMax)
    const changes = yield* PubSub.sliding<Stream.Stream.Success<Rooms["notices"]>>(shardedRoomsMax)
    const refusals = yield* PubSub.sliding<Stream.Stream.Success<RequestTarget["refusals"]>>(refusalsMax)
    const run = yield* runner("room wake-ups")
    const inTurn = (yield* Effect.makeSemaphore(callsMax)).withPermits(1)
    const shownRooms: ShownRooms = new ShownRooms((room) => rooms.stateOf(room))
    const logRefusal = StateAudit.refusals(game)
    const keepUndone = yield* UndoneRooms.sender(group)
    const { applier, recorder, views } = (yield* Supervision).ruleRunner
    recorder.isOn = false
    const barred = new BarredRooms()
    const rooms: AttachedRooms = new AttachedRooms({
      game,
      applier,
      views,
      group,
      post,
      measure,
      idleUntilMs: yield* idleUntil(() => post.nowMs()),
      registry: () => known.now,
      shown: (state) => {
        shownRooms.publish(state)
        barred.shown(rooms.all.get(state.room)!, state)
      },
      lost: (room, lost, shown) => {
        changes.unsafeOffer({ _tag: "lost", room, lost })
        keepUndone(shown)
      },
      ended: yield* RoomEnds.make(notices),
      hostChanged: (change) => changes.unsafeOffer({ _tag: "host-changed", change }),
      reject: (peer, detail) => void post.run(links.reject(peer, detail)),
      refused: (state) => {
        post.run(logRefusal(state))
        barred.refused(rooms.all.get(state.room)!, unloadable)
      }
    })
    rooms.logApplier.limit = shardedRoomsMax
    yield* handleEach(
      "refusals",
      (yield* MessageQueues).take("input"),
      ({ message }) => message._tag === "seat-refused" ? refusals.publish(message) : Effect.void
    )

    const retryEarly = earlyRetries(rooms)
    const waking = new Set<RoomId>()
    /** Why the last attempt to open a room failed. */
    const refused = new WeakMap<Attached, SeatError["reason"]>()

    /** Asks the room's entity to load or open it, because its owner does not have it in memory. */
    const wake = (room: RoomId): void => {
      const attached = rooms.all.get(room)
      if (attached === undefined || waking.has(room)) {
        return
      }
      waking.add(room)
      const options = rooms.optionsOf(room)
      run(
        Effect.either(inTurn(place(placement, rooms, room, options))).pipe(
          Effect.map((result) => {
            waking.delete(room)
            refused.delete(attached)
            if (Either.isLeft(result) && result.left.reason === "away") run(retryEarly(room, attached))
            if (Either.isRight(result)) {
              rooms.watch(room)
            } else if (result.left.reason === "outdated" || awaitsRepair(result.left.reason)) {
              barred.refused(attached, result.left)
            } else if (options === undefined) {
              if (rooms.optionsOf(room) !== undefined) wake(room)
            } else if (result.left.reason === "deleted") refused.set(attached, "no-room")
            else if (result.left.reason !== "away") refused.set(attached, result.left.reason)
          })
        )
      )
    }

    const use = (room: RoomId) =>
      Effect.acquireRelease(
        Effect.sync(() => rooms.want(room).users++),
        () => Effect.sync(() => rooms.want(room).users--)
      )
    const states = () => rooms.logApplier.rooms.ids().map((room) => rooms.stateOf(room)!)
    const replica: Rooms = {
      rooms: Effect.sync(states),
      state: (room) => Effect.sync(() => rooms.stateOf(room)),
      now: rooms.stateOf,
      track: () => trackerOf(rooms.logApplier.rooms),
      shown: (room) => Stream.unwrapScoped(Effect.as(use(room), shownRooms.stream(room))),
      follow: (room, listener) => Effect.zipRight(use(room), shownRooms.follow(room, listener)),
      notices: Stream.merge(Stream.fromPubSub(notices), Stream.fromPubSub(changes)),
      barred: (room) =>
        Effect.scoped(Effect.flatMap(use(room), () => barred.await(rooms.want(room), rooms.stateOf(room)))),
      ends: Stream.fromPubSub(notices)
    }

    const requests = yield* requestsFor(rooms, refusals, refused)
    return { replica, rooms, states, use, wake, requests }
  }
)
