/** A runner's answers to the steps of an operator's commands. A restored room is stored without being hosted. */
import { Effect } from "effect"
import { describeDiscarded, isUnused } from "../../../core/replication/updates/Namesakes.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { restoring, resultOf } from "../../../games/Restore.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Operation, Outcome, Restored } from "../../../protocol/Operation.ts"
import type { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import type { ArchiveError } from "../../../services/storage/RoomArchive.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import { freshSecret } from "../../hosting/Seeds.ts"
import type { ArchiveRows } from "../archive/ArchiveRows.ts"
import { isLive } from "../deploys/Namesakes.ts"
import * as RulesChange from "../deploys/RulesChange.ts"
import { answered, type Transfers } from "../deploys/Transfers.ts"
import { shardOf, versionOf } from "../placement/Ring.ts"
import { away } from "../placement/RoomEntity.ts"
import { lastRecord, reservedName } from "../rooms/RoomJournal.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import * as UndoneRows from "../rooms/UndoneRows.ts"
import type { RunnerContext } from "../RunnerContext.ts"

type Answered<A> = Effect.fn.Return<A, PlacementError | ArchiveError>

/** See `UndoneRows`. Some collations sort other names into the range. */
const discardedRows = { prefix: UndoneRows.prefix, after: reservedName("um"), before: reservedName("uo") }
const rowsPerPage = 50

export const make = (
  context: RunnerContext,
  shards: Shards,
  storing: Storing,
  { archive, transfers }: { readonly archive: ArchiveRows; readonly transfers: Transfers }
) => {
  const { game, group, rules } = context

  /** Hold the room's lock. */
  const restore = Effect.fnUntraced(function*(saved: RoomState): Answered<Restored> {
    const { room, seed } = saved
    const shard = shards.owned.get(shardOf(group, room))
    const hosted = shards.rooms.get(room)
    if (shard === undefined || shards.unstored.has(room) || hosted?.state.ended) return yield* away
    if (hosted !== undefined) {
      if (hosted.state.seed === seed) return "present"
      if (!isUnused(hosted.state)) return "taken"
      if (shards.mayOrder(shard, context.nowMs(), room)) shards.order(hosted, [{ _tag: "ended" }])
      shards.flush()
      return yield* away
    }
    const all = yield* transfers.search(room)
    const same = all.filter(({ state }) => state?.seed === seed)
    if (same.length > 0) return same.some(isLive) ? "present" : "ended"
    const own = all.find((one) => one.group === group)
    if (all.some((one) => isLive(one) && (one !== own || one.state === null || !isUnused(one.state)))) return "taken"
    const lastSeq = Math.max(0, ...all.map(({ last }) => last.seq))
    const change = restoring(game, saved, lastSeq, {
      rules,
      atMs: Math.round(context.wallMs()),
      newSecret: freshSecret
    })
    if (change._tag !== "aside") {
      yield* transfers.put(shard, own, RulesChange.entryOf(context, change, shards.reignOf(shard), "start"))
    }
    return resultOf(change)
  })

  const historyIn = Effect.fnUntraced(function*(from: string, name: RoomId): Answered<RoomState | null> {
    const state = lastRecord(yield* answered(storing.journal(from, name)))
    return typeof state === "string" ? null : upgradeRoom(state, game, versionOf(from))
  })

  const discarded = Effect.fnUntraced(function*(after: RoomId | null): Answered<Outcome> {
    const { before, prefix } = discardedRows
    const groups = yield* archive.allGroups
    const page = yield* archive.search({ groups, after: after ?? discardedRows.after, before, limit: rowsPerPage })
    const histories = []
    for (const { group: from, room: name } of page.found.filter(({ room }) => room.startsWith(prefix))) {
      const state = yield* historyIn(from, name)
      if (state !== null && !isUnused(state)) histories.push(describeDiscarded(name.slice(prefix.length), state))
    }
    return { _tag: "discarded", histories, next: page.next }
  })

  const history = Effect.fnUntraced(function*(key: string): Answered<Outcome> {
    for (const from of /^\w{28}$/.test(key) ? yield* archive.allGroups : []) {
      const state = yield* historyIn(from, discardedRows.prefix + key as RoomId)
      if (state !== null) return { _tag: "history", state }
    }
    return { _tag: "history", state: null }
  })

  return Effect.fnUntraced(
    function*(operation: Exclude<Operation, { readonly _tag: "replays" | "set-aside" | "stop" }>): Answered<Outcome> {
      switch (operation._tag) {
        case "space":
          return { _tag: "space", rooms: null }
        case "restore":
          return {
            _tag: "restore",
            result: yield* shards.roomLocks.hold(operation.state.room, restore(operation.state))
          }
        case "discarded":
          return yield* discarded(operation.after)
        case "history":
          return yield* history(operation.key)
      }
    }
  )
}
