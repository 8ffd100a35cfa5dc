/** A runner's periodic tasks for what the storage keeps for a limited time: expired rooms and suspended ones. */
import { Effect } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import * as Expiry from "../../../core/host/Expiry.ts"
import { suspensionEndMs } from "../../../core/host/sequencer/Lifecycle.ts"
import { keepsTime } from "../../../core/room/RoomTime.ts"
import { copiesListedFromMs, type ExpiredCopy } from "../../../protocol/ExpiredCopy.ts"
import { mainRoom, type RoomId } from "../../../protocol/Ids.ts"
import { duePerPage, type DueRoom, type JournalRow } from "../../../protocol/Registry.ts"
import { ClusterStorage } from "../../../services/cluster/ClusterStorage.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import { every, supervised } from "../../../services/node/Supervisor.ts"
import type { Versions } from "../deploys/Versions.ts"
import { shardOf } from "../placement/Ring.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Wake } from "../rooms/Waking.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import { type ExpiredRows, rowOf } from "./ExpiredRows.ts"

const copyEveryMs = 100
const lookEveryMs = 3_000
const answerWithinMs = 2_000

type Task = Effect.Effect<unknown, unknown>

export const start = Effect.fnUntraced(function*(
  { game, group, wallMs }: RunnerContext,
  shards: Shards,
  { expired, versions, wake }: { readonly expired: ExpiredRows; readonly versions: Versions; readonly wake: Wake }
) {
  yield* supervised("copies of expiring rooms", paced(copyEveryMs, idleMs, expired.keepAll))
  // Not through `Storing`: a slow search for old rooms is no storage problem.
  const { rooms: storage } = yield* ClusterStorage

  /** Visits the names that are listed between the two times. */
  const eachListed = Effect.fnUntraced(
    function*(from: string, sinceMs: number, untilMs: number, visit: (name: RoomId) => Task) {
      let after: DueRoom | undefined = { wakeAtMs: Math.round(sinceMs), room: mainRoom }
      while (after !== undefined && shards.owned.size > 0 && !shards.isStopped) {
        const query = { group: from, untilMs: Math.max(0, Math.round(untilMs)), after }
        const page: ReadonlyArray<DueRoom> = yield* Effect.timeout(storage.due(query), answerWithinMs)
        for (const { room } of page) yield* Effect.ignore(visit(room))
        after = page[duePerPage - 1]
      }
    }
  )

  /** Visits this runner's copies of the rooms that were due between the two times. */
  const eachCopy = (
    { from = group, sinceMs = 0, skipsDismissed = true, untilMs = copiesListedFromMs },
    visit: (shard: OwnedShard, copy: ExpiredCopy, last: JournalRow) => Task
  ): Task =>
    eachListed(
      from,
      copiesListedFromMs + sinceMs,
      copiesListedFromMs + untilMs,
      (name) =>
        skipsDismissed && expired.isDismissed(name) ?
          Effect.void :
          Effect.flatMap(expired.read(name, from), ({ copy, last }) => {
            const shard = copy && shards.owned.get(shardOf(group, copy.state.room))
            return shard ? visit(shard, copy, last!) : Effect.void
          })
    )

  const retired = Effect.map(
    versions.sources,
    (all) => all.filter((from) => !versions.isRunning(from))
  )

  const restore = Effect.fnUntraced(function*(shard: OwnedShard, copy: ExpiredCopy) {
    const { room } = copy.state
    if (!Expiry.wasEarly(copy, wallMs())) return
    if (!shards.rooms.has(room)) (yield* wake(room, undefined, "due")).usedAtMs = -Infinity
    const recover = Effect.suspend((): Task => {
      const hosted = shards.rooms.get(room)
      return hosted === undefined ? Effect.void : expired.recover(shard, room, hosted.state)
    })
    yield* shards.roomLocks.hold(room, recover)
  })

  const restoreAll = Effect.gen(function*() {
    for (const from of yield* retired) {
      yield* eachCopy(
        { from },
        (shard, copy, { epoch, room, seq, shard: old }) =>
          shards.roomLocks.hold(
            copy.state.room,
            Effect.flatMap(expired.read(room), (own) => {
              const row = rowOf(shard, copy.state.room, own.copy ?? copy, own.last)
              const transfer = { from, last: { shard: old, epoch, seq }, isSealed: false, to: group, row }
              return Effect.timeout(storage.transfer(transfer), answerWithinMs)
            })
          )
      )
    }
    yield* eachCopy({ sinceMs: wallMs() }, restore)
  })

  let wereOld = new Set<string>()
  const deleteOld = Effect.suspend(() => {
    const before = wereOld
    wereOld = new Set()
    return eachCopy(
      { untilMs: wallMs() - Expiry.keptMs, skipsDismissed: false },
      (shard, copy, { room: name, seq }) => {
        if (!Expiry.isOld(copy, wallMs())) return Effect.void
        if (!before.has(`${name} ${seq}`)) return Effect.sync(() => wereOld.add(`${name} ${seq}`))
        const remove = Effect.flatMap(
          expired.read(name),
          ({ last }) => last?.seq === seq ? expired.write(rowOf(shard, copy.state.room, null, last)) : Effect.void
        )
        return shards.roomLocks.hold(copy.state.room, remove)
      }
    )
  })

  /** A game that keeps no time has no alarms, and lists only its suspended rooms. They expire once they are awake. */
  const endSuspensions = Effect.gen(function*() {
    for (const from of [group, ...yield* retired]) {
      yield* eachListed(from, 0, wallMs() - suspensionEndMs(game, 0), (room) => wake(room, undefined, "due"))
    }
  })

  if (keepsTime(game)) {
    yield* supervised("return of expired rooms", paced(lookEveryMs, lookEveryMs, Effect.ignore(restoreAll)))
  }
  const hourly = keepsTime(game) ? [deleteOld] : [deleteOld, restoreAll, endSuspensions]
  yield* supervised("removal of expired rooms", every(Expiry.checkEveryMs, Effect.forEach(hourly, Effect.ignore)))
})
