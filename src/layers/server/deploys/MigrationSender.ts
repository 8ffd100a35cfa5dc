/**
 * Gives rooms to a newer group. A room pauses while the new owner tries its migration, so one that fails
 * plays on here. Otherwise the room is sealed: first in its log, which binds the standby, and then in the storage.
 */
import { Effect } from "effect"
import { isRetiring } from "../../../core/cluster/Registry.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { RoomAnswer, RoomCallOf } from "../../../protocol/RoomCalls.ts"
import { awaitsRepair } from "../../../protocol/Subscription.ts"
import type { OutboxIndex } from "../archive/OutboxIndex.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { isAbsent } from "../placement/RoomEntity.ts"
import type { HostedRoom } from "../rooms/HostedRoom.ts"
import * as RoomCalling from "../rooms/RoomCalling.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { Wake } from "../rooms/Waking.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import type { Versions } from "./Versions.ts"

const offerWithinMs = 500
const askStandbyEveryMs = 2
const roomsAtOnce = 2

const { later } = RoomCalling
const done: RoomAnswer = { _tag: "done" }

export type MigrationSender = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(function*(
  context: RunnerContext,
  shards: Shards,
  storing: Storing,
  { index, versions, wake }: { readonly index: OutboxIndex | null; readonly versions: Versions; readonly wake: Wake }
) {
  const { game, group, nowMs } = context
  const [call, known] = yield* Effect.all([RoomCalling.make, KnownRegistry])
  const isHosted = (room: HostedRoom): boolean => shards.rooms.get(room.state.room) === room

  const seal = Effect.fnUntraced(function*(room: HostedRoom, to: PeerId, version: number) {
    if (room.isPaused) return later
    const { state } = room
    room.isPaused = true
    const answer = yield* call(to, { _tag: "offer", state, version: game.version }).pipe(
      Effect.timeoutTo({ duration: offerWithinMs, onSuccess: (found) => found, onTimeout: () => later }),
      Effect.ensuring(Effect.sync(() => room.isPaused = false))
    )
    if (answer._tag !== "done") return answer
    if (room.state !== state || !isHosted(room) || !shards.mayOrder(room.shard, nowMs())) return later
    shards.order(room, [{ _tag: "sealed", version }])
    shards.flush()
    return done
  })

  /** The journal writer would store the seal too, but only at its next turn. */
  const store = Effect.fnUntraced(function*(room: HostedRoom) {
    while (!room.closeJournal()) {
      if (!isHosted(room)) return later
      if (!room.needsWrite) yield* Effect.sleep(askStandbyEveryMs)
      else {
        if (index !== null && !(yield* index.include(room.shard, room.state))) return later
        const row = room.journal.take(room.state)
        const isKept = (yield* storing.append(group, [row])) === true
        if (isKept && context.replays !== undefined) yield* context.replays.save(room.recordedUpTo(row))
        room.journal.written(row, isKept)
        if (!isKept || !isHosted(room)) return later
        shards.touch(room.shard)
        shards.flush()
      }
    }
    return done
  })

  const give = Effect.fnUntraced(function*({ room, version }: RoomCallOf<"give">, to: PeerId) {
    if (version < game.version || versions.isWithdrawn(version)) {
      return { _tag: "refused", detail: `Version ${game.version} gives no rooms to version ${version}.` } as RoomAnswer
    }
    const hosted = shards.rooms.get(room) ?? (yield* Effect.merge(wake(room)))
    if ("reason" in hosted && awaitsRepair(hosted.reason)) {
      const detail =
        `Version ${game.version} cannot load room "${room}". It can be migrated once those runners have stopped.`
      return { _tag: "refused", detail } as RoomAnswer
    }
    if ("reason" in hosted) return isAbsent(hosted) ? { _tag: "none" } as RoomAnswer : later
    if (hosted.state.ended) return later
    const answer = hosted.state.sealed === undefined ? yield* seal(hosted, to, version) : done
    return answer._tag === "done" ? yield* store(hosted) : answer
  })

  /** What the present successor will not take. A runner that joins may bring a corrected migration. */
  let staying = { successor: "", joined: 0, isAll: false, rooms: new Set<RoomId>() }

  /** The rooms that have yet to leave, if all runners of this version are draining. */
  const waiting = (): ReadonlyArray<RoomId> => {
    const successor = versions.successor()
    const { joined } = known.now
    if (successor === undefined || !isRetiring(known.now, group)) return []
    if (staying.successor !== successor || staying.joined !== joined) {
      staying = { successor, joined, isAll: false, rooms: new Set() }
    }
    return staying.isAll
      ? []
      : [...shards.rooms].flatMap(([room, { state }]) => state.ended || staying.rooms.has(room) ? [] : room)
  }

  const send = Effect.fnUntraced(function*(room: RoomId) {
    const now = staying
    const owner = versions.ownerOf(staying.successor, room)
    if (owner === undefined || now.isAll || !shards.rooms.has(room)) return
    const answer = yield* call(owner, { _tag: "take", room, version: game.version })
    const { state } = shards.rooms.get(room) ?? {}
    if (answer._tag === "later" || state === undefined || state.sealed !== undefined) return
    if (answer._tag === "none") {
      now.isAll = true
      return
    }
    now.rooms.add(room)
    const reason = answer._tag === "refused" ? answer.detail : "The new version has another room of this name."
    yield* Effect.annotateLogs(Effect.logWarning("room stays in this version"), { room, reason })
  })

  return {
    give,
    isDone: (): boolean => waiting().length === 0,
    /** Asks the successor to take each room that is waiting. */
    sendAll: Effect.suspend(() => Effect.forEach(waiting(), send, { concurrency: roomsAtOnce, discard: true }))
  }
})
