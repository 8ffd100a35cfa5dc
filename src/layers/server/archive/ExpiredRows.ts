/**
 * The runners' copies of expired rooms (see `core/host/Expiry`). A copy is a row of the journal, fenced like its room's
 * rows. An expiring room writes nothing until its stored state has been copied, so no crash comes between the two.
 */
import { Effect } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import * as Expiry from "../../../core/host/Expiry.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { digest } from "../../../core/room/SeatTokens.ts"
import { sleepersMax } from "../../../core/storage/sleep/SleeperIndex.ts"
import { load } from "../../../games/Load.ts"
import { copiesListedFromMs, ExpiredCopy } from "../../../protocol/ExpiredCopy.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId, Seq } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { JournalRow } from "../../../protocol/Registry.ts"
import type { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import { freshSeeds } from "../../hosting/Seeds.ts"
import type { Namesake } from "../deploys/Namesakes.ts"
import * as RulesChange from "../deploys/RulesChange.ts"
import { answered, type Transfers } from "../deploys/Transfers.ts"
import { away } from "../placement/RoomEntity.ts"
import type { HostedRoom } from "../rooms/HostedRoom.ts"
import { listingAt, reservedName } from "../rooms/RoomJournal.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { RunnerContext } from "../RunnerContext.ts"

const roomsAtOnce = 3
export const readCopy = bodyReader(ExpiredCopy)
/** The name of every copy begins with this. */
export const prefix: RoomId = reservedName("ld-")
export const nameOf = (room: RoomId): RoomId => prefix + digest(room).slice(0, 28) as RoomId

/** The row that follows `last`. Without a copy, it deletes the one before. */
export const rowOf = (shard: OwnedShard, room: RoomId, copy: ExpiredCopy | null, last?: JournalRow): JournalRow => ({
  room: nameOf(room),
  shard: shard.shard,
  epoch: shard.lock.epoch,
  seq: (last?.seq ?? 0) + 1 as Seq,
  isSnapshot: true,
  bytes: copy === null ? new Uint8Array() : encodeBody(copy, "msgpack"),
  listing: listingAt(copy && copiesListedFromMs + copy.dueAtMs)
})

/** The copy under this runner's rules, or why they cannot take it. */
const reopened = (context: RunnerContext, { state }: ExpiredCopy): RoomState | string => {
  const change = RulesChange.decide(context, state)
  if (change !== null) return change._tag === "stranded" ? change.problem : change.state
  const loaded = load(context.game, state)
  return loaded._tag === "blocked" ? loaded.reason : { ...state, rules: context.rules }
}

export type ExpiredRows = ReturnType<typeof make>

export const make = (context: RunnerContext, shards: Shards, storing: Storing, transfers: Transfers) => {
  const { game, group, nowMs, wallMs } = context
  /** The rows that this runner cannot use, and why. */
  const dismissed = new Map<RoomId, string>()

  const giveUp = (row: RoomId, reason: string, room?: RoomId): Effect.Effect<null> => {
    if (dismissed.get(row) === reason) return Effect.succeed(null)
    setBounded(dismissed, row, reason, sleepersMax)
    const details = { ...(room && { room }), reason, row }
    return Effect.as(Effect.annotateLogs(Effect.logError(Expiry.messages.blocked), details), null)
  }

  const read = Effect.fnUntraced(function*(name: RoomId, from: string = group) {
    const last = (yield* answered(storing.journal(from, name))).at(-1)
    const isEmpty = last === undefined || last.bytes.length === 0
    const copy = isEmpty ? null : readCopy(last.bytes) ?? (yield* giveUp(name, Expiry.messages.damaged))
    return { last, copy: copy && { ...copy, state: upgradeRoom(copy.state, game, copy.version) } }
  })

  const write = (...rows: ReadonlyArray<JournalRow>): Effect.Effect<unknown, PlacementError> =>
    Effect.filterOrFail(storing.append(group, rows), (isKept) => isKept === true, () => away)

  const keep = Effect.fnUntraced(function*(hosted: HostedRoom) {
    const { room, seed } = hosted.state
    const stored = yield* transfers.read(group, room)
    const copy = stored?.problem === null && !stored.isMoved && stored.state?.seed === seed
      ? Expiry.copyOf(game, game.version, stored.state, Expiry.latestMs(hosted.state, wallMs()))
      : null
    if (copy !== null) yield* write(rowOf(hosted.shard, room, copy, (yield* read(nameOf(room))).last))
    dismissed.delete(nameOf(room))
    hosted.isCopied = Expiry.isExpiring(game, hosted.state)
  })

  return {
    read,
    write,
    isDismissed: (name: RoomId): boolean => dismissed.has(name),

    /** The copy in the first of these groups that has one. `state` is a string if these rules cannot take it. */
    find: Effect.fnUntraced(function*(room: RoomId, groups: ReadonlyArray<string>) {
      for (const from of groups) {
        const { copy, last } = yield* read(nameOf(room), from)
        if (copy !== null) return { seed: copy.state.seed, state: reopened(context, copy) }
        if (last !== undefined) return last.bytes.length > 0 ? { seed: null, state: Expiry.messages.damaged } : null
      }
      return null
    }),

    /** Deletes the copy of a room that has been restored. */
    discard: (shard: OwnedShard, room: RoomId): Effect.Effect<unknown, PlacementError> =>
      Effect.flatMap(read(nameOf(room)), ({ last }) => write(rowOf(shard, room, null, last))),

    /** Copies the rooms that have begun to expire. */
    keepAll: Effect.suspend(() =>
      Effect.forEach(
        storing.mayAppend() ? shards.awake().filter(({ needsCopy }) => needsCopy) : [],
        (hosted) => Effect.ignore(shards.roomLocks.hold(hosted.state.room, keep(hosted))),
        { concurrency: roomsAtOnce, discard: true }
      )
    ),

    /**
     * Stores and returns the expired room of this name if it was not due. Call it with the room's lock held. `stored` is
     * the latest room of that name, which counts unless there is one in memory. `own` is what it replaces in the storage.
     */
    recover: Effect.fnUntraced(function*(shard: OwnedShard, room: RoomId, stored: RoomState | null, own?: Namesake) {
      const { copy, last } = yield* read(nameOf(room))
      if (copy === null || !Expiry.wasEarly(copy, wallMs())) return null
      if (shards.owned.get(shard.shard) !== shard || !shards.mayOrder(shard, nowMs())) return yield* away
      const hosted = shards.rooms.get(room)
      const status = Expiry.nameStatus(game, copy.state.seed, hosted?.state ?? stored)
      if (status === "ending") return null
      if (status === "obsolete") return yield* Effect.as(write(rowOf(shard, room, null, last)), null)
      const old = status === "taken" ? Expiry.messages.taken : reopened(context, copy)
      if (typeof old === "string") return yield* giveUp(nameOf(room), old, room)
      if (hosted !== undefined) {
        if (status === "unused") shards.order(hosted, [{ _tag: "ended" }])
        return null
      }
      const now = { reign: shards.reignOf(shard), salt: (yield* freshSeeds(game)).salt, wallMs: wallMs() }
      const state = Expiry.returned(old, stored, now)
      yield* transfers.put(shard, own, state)
      yield* write(rowOf(shard, room, null, last))
      yield* Effect.annotateLogs(Effect.logWarning(Expiry.messages.returned), { room })
      return state
    })
  }
}
