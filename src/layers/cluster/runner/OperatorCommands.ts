/** A runner's answers to the steps of an operator's commands. A restored room is stored without being hosted. */
import { Effect } from "effect"
import { describeDiscarded, isUnused } from "../../../core/replication/updates/Namesakes.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { restoring, resultOf } from "../../../games/Restore.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Operation, Outcome, Restored, StoredRoom } from "../../../protocol/Operation.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import type { ArchiveError } from "../../../services/storage/RoomArchive.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import { stopHere } from "../../host/faults/Stopping.ts"
import { freshSecret } from "../../host/ticking/Seeds.ts"
import { shardOf, versionOf } from "../Ring.ts"
import { away } from "../RoomEntity.ts"
import { type ArchiveRows, pageWithinMs } from "./ArchiveRows.ts"
import { isLive, read } from "./Namesakes.ts"
import { isReserved, lastRecord, reservedName } from "./RoomJournal.ts"
import * as RulesChange from "./RulesChange.ts"
import type { RunnerContext } from "./RunnerContext.ts"
import type { Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"
import { answered, type Transfers } from "./Transfers.ts"

type Answered<A> = Effect.fn.Return<A, PlacementError | ArchiveError>

/** See `UndoneRows`. Some collations sort other names into the range. */
const discardedRows = { prefix: reservedName("un-"), after: reservedName("um"), before: reservedName("uo") }
const rowsPerPage = 50
const namesPerPage = 500
/** A page must fit into one message. */
const pageBytes = 2 ** 20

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

  /** The matches of a name other than the one that the archive lists. */
  const unlisted = Effect.fnUntraced(function*(room: RoomId, groups: ReadonlyArray<string>) {
    const found: Array<StoredRoom> = []
    for (const from of groups) {
      const one = read(context, from, yield* answered(storing.journal(from, room)))
      if (one === undefined || !isLive(one) || (one.state !== null && isUnused(one.state))) continue
      if ((yield* archive.find(room))?.group === from) continue
      const isWhole = one.state !== null && (one.problem === null || !one.isLegacy)
      const detail = `Its match of version ${versionOf(from)} cannot be read: ${one.problem}.`
      found.push(isWhole ? one.state : { id: idOfRoom(room), detail })
    }
    return found
  })

  const setAside = Effect.fnUntraced(function*(start: RoomId | null): Answered<Outcome> {
    const groups = yield* archive.allGroups
    const rooms: Array<StoredRoom> = []
    if (groups.every((one) => one === group)) return { _tag: "set-aside", rooms, next: null }
    const { found, next } = yield* archive.search({ groups, after: start, limit: namesPerPage })
    const untilMs = context.nowMs() + pageWithinMs
    let after = start
    let bytes = 0
    for (const room of new Set(found.map((one) => one.room))) {
      const holders = found.flatMap((one) => one.room === room ? one.group : [])
      const more = isReserved(room) || holders.every((one) => one === group) ? [] : yield* unlisted(room, holders)
      bytes += more.reduce((sum, one) => sum + encodeBody(one, "msgpack").length, 0)
      if (bytes > pageBytes && rooms.length > 0) return { _tag: "set-aside", rooms, next: after }
      rooms.push(...more)
      after = room
      if (context.nowMs() > untilMs) return { _tag: "set-aside", rooms, next: after }
    }
    return { _tag: "set-aside", rooms, next }
  })

  return Effect.fnUntraced(function*(operation: Exclude<Operation, { readonly _tag: "replays" }>): Answered<Outcome> {
    switch (operation._tag) {
      case "stop":
        return { _tag: "stop", isStopped: yield* stopHere(context.ruleRunner, operation) }
      case "space":
        return { _tag: "space", rooms: null }
      case "restore":
        return { _tag: "restore", result: yield* shards.roomLocks.hold(operation.state.room, restore(operation.state)) }
      case "discarded":
        return yield* discarded(operation.after)
      case "history":
        return yield* history(operation.key)
      case "set-aside":
        return yield* setAside(operation.after as RoomId | null)
    }
  })
}
