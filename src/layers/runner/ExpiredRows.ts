/**
 * The runners' copies of expired rooms (see `core/sleep/Expiry`). A copy is a row of the journal, fenced like its room's
 * rows. An expiring room writes nothing until its stored state has been copied, so no crash comes between the two.
 */
import { Effect } from "effect"
import { setBounded } from "../../core/BoundedMap.ts"
import type { RoomState } from "../../core/Room.ts"
import { digest } from "../../core/SeatTokens.ts"
import * as Expiry from "../../core/sleep/Expiry.ts"
import { sleepersMax } from "../../core/sleep/SleeperIndex.ts"
import type { OwnedShard } from "../../core/standby/OwnedShard.ts"
import { rulesOf } from "../../core/updates/RulesId.ts"
import { decide } from "../../games/Change.ts"
import { copiesListedFromMs, ExpiredCopy } from "../../protocol/ExpiredCopy.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { RoomId, Seq } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import type { JournalRow } from "../../protocol/Registry.ts"
import type { PlacementError } from "../../services/RoomPlacement.ts"
import { away } from "../cluster/RoomEntity.ts"
import { reopened } from "../sleeping/Reopening.ts"
import { freshSeeds } from "../ticking/Seeds.ts"
import { answered } from "./Arrivals.ts"
import type { HostedRoom } from "./HostedRoom.ts"
import type { OutboxIndex } from "./OutboxIndex.ts"
import { hasMoved, listingAt, reservedName, restore, snapshotRow } from "./RoomJournal.ts"
import type { RunnerContext, Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

const roomsAtOnce = 3
const readCopy = bodyReader(ExpiredCopy)
const nameOf = (room: RoomId): RoomId => reservedName(`ld-${digest(room).slice(0, 28)}`)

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

export type ExpiredRows = ReturnType<typeof make>

export const make = (context: RunnerContext, shards: Shards, storing: Storing, index: OutboxIndex | null) => {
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
    return { last, copy: isEmpty ? null : readCopy(last.bytes) ?? (yield* giveUp(name, Expiry.messages.damaged)) }
  })

  const write = (...rows: ReadonlyArray<JournalRow>): Effect.Effect<unknown, PlacementError> =>
    Effect.filterOrFail(storing.append(group, rows), (isKept) => isKept === true, () => away)

  const keep = Effect.fnUntraced(function*(hosted: HostedRoom) {
    const { room, seed } = hosted.state
    const rows = yield* answered(storing.journal(group, room))
    const stored = hasMoved(rows) ? null : restore(game, rows)
    const copy = stored?._tag === "ready" && stored.state.seed === seed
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

    /** Copies the rooms that have begun to expire. */
    keepAll: Effect.suspend(() =>
      Effect.forEach(
        storing.mayAppend() ? [...shards.rooms.values()].filter(({ needsCopy }) => needsCopy) : [],
        (hosted) => Effect.ignore(shards.roomLocks.hold(hosted.state.room, keep(hosted))),
        { concurrency: roomsAtOnce, discard: true }
      )
    ),

    /**
     * Stores and returns the expired room of this name if it was not due. Call it with the room's lock held. `stored` is
     * the latest room of that name, which counts unless there is one in memory.
     */
    recover: Effect.fnUntraced(function*(shard: OwnedShard, room: RoomId, stored: RoomState | null) {
      const { copy, last } = yield* read(nameOf(room))
      if (copy === null || !Expiry.wasEarly(copy, wallMs())) return null
      if (shards.owned.get(shard.shard) !== shard || !shards.mayOrder(shard, nowMs())) return yield* away
      const hosted = shards.rooms.get(room)
      const status = Expiry.nameStatus(game, copy.state.seed, hosted?.state ?? stored)
      if (status === "ending") return null
      if (status === "obsolete") return yield* Effect.as(write(rowOf(shard, room, null, last)), null)
      const old = status === "taken" ? { detail: Expiry.messages.taken } : converted(game, copy)
      if ("detail" in old) return yield* giveUp(nameOf(room), old.detail, room)
      if (hosted !== undefined) {
        if (status === "unused") shards.order(hosted, [{ _tag: "ended" }])
        return null
      }
      const now = { reign: shards.reignOf(shard), salt: (yield* freshSeeds(game)).salt, wallMs: wallMs() }
      const state = Expiry.returned(old, stored, now)
      if (index !== null && !(yield* index.include(shard, state))) return yield* away
      yield* write(snapshotRow(game, shard.shard, shard.lock.epoch, state), rowOf(shard, room, null, last))
      yield* Effect.annotateLogs(Effect.logWarning(Expiry.messages.returned), { room })
      return state
    })
  }
}

const converted = (game: Parameters<typeof decide>[0], { state, version }: ExpiredCopy) => {
  const options = { rules: rulesOf(game), atMs: 0, mayUndo: () => false }
  const found = reopened({ game, changeOf: (old) => decide(game, old, options) }, version, state)
  return "detail" in found ? found : (found.change ?? found).state
}
