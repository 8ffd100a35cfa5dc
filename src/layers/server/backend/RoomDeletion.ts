/**
 * Deletes a room on its owner. The room first ends in its log, which tells the gateways, and leaves the memory of both
 * owner and standby, so that neither writes it again. One transaction then replaces all its rows with a tombstone.
 */
import { Effect } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { isTombstone, tombstoneOf } from "../../../core/cluster/Tombstone.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import { countMax, type RoomId, type Seq } from "../../../protocol/Ids.ts"
import type { JournalRow, PurgeTarget } from "../../../protocol/Registry.ts"
import type { PortCall, RoomAnswer } from "../../../protocol/RoomCalls.ts"
import type { ArchiveRows } from "../archive/ArchiveRows.ts"
import * as ExpiredRows from "../archive/ExpiredRows.ts"
import type { OutboxIndex } from "../archive/OutboxIndex.ts"
import * as Tombstones from "../archive/Tombstones.ts"
import * as Namesakes from "../deploys/Namesakes.ts"
import { answered, succeeded, type Transfers } from "../deploys/Transfers.ts"
import type { Versions } from "../deploys/Versions.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { shardOf, versionOf } from "../placement/Ring.ts"
import { away } from "../placement/RoomEntity.ts"
import type { HostedRoom } from "../rooms/HostedRoom.ts"
import { isReserved, snapshotRow } from "../rooms/RoomJournal.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import * as UndoneRows from "../rooms/UndoneRows.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import * as Confirmations from "./Confirmations.ts"
import * as Mentions from "./Mentions.ts"

export interface Parts {
  readonly archive: ArchiveRows
  readonly index: OutboxIndex | null
  readonly transfers: Transfers
  readonly versions: Versions
}

/** One group's rows of the room, or of a copy, which has no `namesake`. */
interface Holding {
  readonly group: string
  readonly rows: ReadonlyArray<JournalRow>
  readonly namesake: Namesakes.Namesake | undefined
}

const dropped = { ok: false, reason: "the room was deleted" } as const

const hasContent = ({ namesake, rows }: Holding): boolean =>
  (namesake !== undefined && Namesakes.isLive(namesake)) ||
  (rows.some(({ bytes }) => bytes.length > 0) && !isTombstone(namesake?.state ?? null))

const targetOf = (own: string, { group, namesake, rows }: Holding): PurgeTarget => {
  const { epoch, room, seq, shard } = rows.at(-1)!
  const leavesMark = namesake !== undefined && group !== own
  const isSealed = !leavesMark || !Namesakes.isLive(namesake) || Namesakes.isReleased(namesake)
  return { group, room, last: { shard, epoch, seq }, isSealed, leavesMark }
}

export const make = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, storing: Storing, { archive, index, transfers, versions }: Parts) {
    const { game, group, nowMs, rules } = context
    const known = yield* KnownRegistry

    const unload = Effect.fnUntraced(function*(hosted: HostedRoom) {
      if (hosted.state.sealed !== undefined || !shards.mayOrder(hosted.shard, nowMs())) return yield* away
      if (!hosted.state.ended) shards.order(hosted, [{ _tag: "ended", why: "closed" }])
      const waiting = hosted.state.ended ? [] : pendingIn(hosted.state)
      for (const { key } of waiting) shards.order(hosted, [{ _tag: "settled", key, answer: dropped }])
      hosted.isCopied = true
      yield* Confirmations.stored(shards, hosted)
      if (shards.rooms.get(hosted.state.room) === hosted) shards.tick([hosted])
      if (shards.rooms.has(hosted.state.room)) return yield* away
    })

    const holdingsOf = Effect.fnUntraced(function*(room: RoomId) {
      const groups = yield* archive.allGroups
      const range = UndoneRows.rangeOf(room)
      const { found } = yield* archive.search({ groups, ...range, limit: countMax })
      const places = [
        ...groups.flatMap((from) => [room, ExpiredRows.nameOf(room)].map((name) => ({ group: from, room: name }))),
        ...found.filter((one) => one.room.startsWith(range.after))
      ]
      const all = yield* Effect.forEach(
        places,
        ({ group: from, room: name }) =>
          Effect.map(answered(storing.journal(from, name)), (rows): Holding => (
            { group: from, rows, namesake: isReserved(name) ? undefined : Namesakes.read(context, from, rows) }
          ))
      )
      return all.filter(({ rows }) => rows.length > 0)
    })

    const isHeld = ({ namesake }: Holding): boolean =>
      namesake !== undefined && versions.holderOf(namesake) !== undefined
    const isLive = ({ group: from, namesake }: Holding): boolean =>
      namesake !== undefined && Namesakes.isLive(namesake) && versionOf(from) >= rules.oldest &&
      Namesakes.isRelatedTo(rules, namesake)
    const isOwn = (one: Holding): boolean => one.group === group && one.namesake !== undefined

    /** The tombstone and the record of the deletion. */
    const remainsOf = (shard: OwnedShard, room: RoomId, all: ReadonlyArray<Holding>): ReadonlyArray<JournalRow> => {
      const seq = all.flatMap(({ rows }) => rows).reduce((most, row) => Math.max(most, row.seq), 0) + 1 as Seq
      const seed = Namesakes.latestOf(all.flatMap(({ namesake }) => namesake ?? []))?.seed ?? 0
      const tombstone = tombstoneOf({ room, seq, seed, rules, reign: shards.reignOf(shard) })
      const row = snapshotRow(game, shard.shard, shard.lock.epoch, tombstone)
      return [row, Tombstones.recordOf(row, known.now.version)]
    }

    const remove = Effect.fnUntraced(
      function*(shard: OwnedShard, chosen: ReadonlyArray<Holding>, rows: ReadonlyArray<JournalRow>) {
        yield* transfers.awaitStandby(shard)
        const targets = chosen.map((one) => targetOf(group, one))
        const request = { group, shard: shard.shard, epoch: shard.lock.epoch, targets, rows }
        yield* succeeded(storing.rooms("append", (storage) => storage.purge(request)))
      }
    )

    const purgeRoom = Effect.fnUntraced(function*(shard: OwnedShard, room: RoomId) {
      const hosted = shards.rooms.get(room)
      if (hosted !== undefined) yield* unload(hosted)
      const all = yield* holdingsOf(room)
      const free = all.filter((one) => !isHeld(one))
      const isElsewhere = all.some(isLive) && !free.some(isLive)
      const existed = !isElsewhere && free.some(hasContent)
      if (existed) yield* remove(shard, free, remainsOf(shard, room, free))
      index?.unblock(shard, room)
      const left = yield* archive.find(room)
      if (left !== undefined && versions.holderOf(left) === undefined) return yield* away
      return (left === undefined ? { _tag: "purge", existed } : { _tag: "elsewhere", group: left.group }) as RoomAnswer
    })

    /** The copies of a room in which the account still plays stay with that room. */
    const purgeHistory = Effect.fnUntraced(
      function*(shard: OwnedShard, room: RoomId, account: string, isDryRun: boolean) {
        const all = yield* holdingsOf(room)
        const named = all.filter(({ rows }) => Mentions.hadSeat(rows, account))
        const chosen = named.some(isLive) ? [] : named.filter((one) => !isHeld(one))
        if (chosen.length > 0 && !isDryRun) {
          if (chosen.some(isOwn) && shards.rooms.has(room)) return yield* away
          yield* remove(shard, chosen, chosen.some(isOwn) ? remainsOf(shard, room, chosen) : [])
        }
        return { _tag: "purge", existed: chosen.length > 0 } as RoomAnswer
      }
    )

    return ({ account, isDryRun, room }: Extract<PortCall, { readonly _tag: "purge" }>) =>
      shards.roomLocks.hold(
        room,
        Effect.gen(function*() {
          const shard = shards.owned.get(shardOf(group, room))
          if (shard === undefined || shards.unstored.has(room)) return yield* away
          return yield* account === undefined ? purgeRoom(shard, room) : purgeHistory(shard, room, account, isDryRun)
        })
      )
  }
)
