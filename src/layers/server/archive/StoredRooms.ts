/** Starts the parts of a runner that move rooms between its memory, the storage and other versions of the game. */
import { Effect } from "effect"
import { isRetiring } from "../../../core/cluster/Registry.ts"
import { recordEveryMs } from "../../../core/cluster/Uptime.ts"
import { listingOf, ownRoom } from "../../../core/host/sequencer/Sleep.ts"
import { keepsTime } from "../../../core/room/RoomTime.ts"
import { ownRoomsMax, pageOfOwnRooms } from "../../../protocol/OwnRoomOrder.ts"
import type { ListedRoom } from "../../../protocol/Registry.ts"
import type { PortCall, RoomAnswer, RoomCallOf } from "../../../protocol/RoomCalls.ts"
import { awaitsRepair } from "../../../protocol/Subscription.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"
import * as PortAnswers from "../backend/PortAnswers.ts"
import * as MigrationReceiver from "../deploys/MigrationReceiver.ts"
import * as MigrationSender from "../deploys/MigrationSender.ts"
import * as RulesChange from "../deploys/RulesChange.ts"
import * as Transfers from "../deploys/Transfers.ts"
import * as Versions from "../deploys/Versions.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { later } from "../rooms/RoomCalling.ts"
import type { Answering } from "../rooms/RoomList.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import * as UndoneRooms from "../rooms/UndoneRooms.ts"
import * as UndoneRows from "../rooms/UndoneRows.ts"
import * as Waking from "../rooms/Waking.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import * as Alarms from "./Alarms.ts"
import * as ArchiveRows from "./ArchiveRows.ts"
import * as ExpiredRows from "./ExpiredRows.ts"
import type { OutboxIndex } from "./OutboxIndex.ts"
import * as Retention from "./Retention.ts"
import * as StoredRoomSweep from "./StoredRoomSweep.ts"
import { UptimeRows } from "./UptimeRows.ts"

const sendEveryMs = 100
const indexEveryMs = 100

const problemOf = ({ game, undoVersion }: RunnerContext): string | null =>
  undoVersion !== undefined && undoVersion <= game.version
    ? `undoVersion must be a version above this runner's, which is ${game.version}.`
    : null

const answering = (
  context: RunnerContext,
  shards: Shards,
  storing: Storing,
  wake: Waking.Wake,
  migrationSender: MigrationSender.MigrationSender,
  keepUndone: UndoneRooms.Keep,
  port: (call: PortCall) => Effect.Effect<RoomAnswer>
): Answering => {
  const { game, rules } = context
  const take = ({ room }: RoomCallOf<"take">): Effect.Effect<RoomAnswer> =>
    Effect.match(wake(room), {
      onSuccess: () => ({ _tag: "done" }),
      onFailure: ({ detail, problem = detail, reason }) =>
        awaitsRepair(reason) || reason === "outdated" ? { _tag: "refused", detail: problem } : later
    })

  const offer = ({ state }: RoomCallOf<"offer">): RoomAnswer => {
    const change = RulesChange.decide(context, state)
    return change?._tag === "stranded" ? { _tag: "refused", detail: change.problem } : { _tag: "done" }
  }

  /** The storage orders them by name. One that ignores the cursor repeats its first page. */
  const allListed = Effect.fnUntraced(function*(accountId: string) {
    const all: Array<ListedRoom> = []
    for (;;) {
      const after = all.at(-1)?.room
      const page = yield* storing.rooms("journal", (rooms) => rooms.listed(accountId, after))
      if (page === null) return null
      if (page.at(-1)?.room === after) return all
      all.push(...page)
      if (page.length < ownRoomsMax) return all
    }
  })

  /** Without a lifetime, only rooms in memory have seats. */
  const own = Effect.fnUntraced(function*({ accountId, after }: RoomCallOf<"own">) {
    const listed = game.lifetime === undefined
      ? Array.from(shards.rooms, ([room, { state }]) => ({ room, listing: listingOf(game, state) }))
      : yield* allListed(accountId)
    const rooms = listed?.flatMap(({ listing, room }) => ownRoom(room, listing, accountId) ?? [])
    return rooms === undefined ? later : { _tag: "own", rooms: pageOfOwnRooms(rooms, after) } as RoomAnswer
  })

  return (call, from) =>
    call._tag === "port" ? port(call.call) : call._tag === "own"
      ? own(call)
      : call._tag === "undone"
      ? keepUndone(call)
      : call._tag === "give"
      ? migrationSender.give(call, from)
      : call.version < rules.oldest || call.version > rules.version
      ? Effect.succeed({ _tag: "none" })
      : call._tag === "take"
      ? take(call)
      : Effect.sync(() => offer(call))
}

const storeUnhosted = ({ roomLocks, unstored }: Shards, { put }: Transfers.Transfers): Effect.Effect<void> =>
  Effect.gen(function*() {
    for (const [room, one] of unstored) {
      const isStored = yield* Effect.isSuccess(roomLocks.hold(room, put(one.shard, undefined, one.state)))
      if (isStored && unstored.get(room) === one) unstored.delete(room)
    }
  })

export const start = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, storing: Storing, index: OutboxIndex | null) {
    const detail = problemOf(context)
    if (detail !== null) return yield* Effect.die(new ClusterStorageError({ reason: "refused", detail }))
    const { game, group } = context
    const versions = yield* Versions.make(context, storing)
    const transfers = Transfers.make(context, shards, storing, { index, versions })
    const fetch = yield* MigrationReceiver.make(context, shards, versions, transfers)
    yield* supervised("rooms that cannot be hosted", paced(sendEveryMs, idleMs, storeUnhosted(shards, transfers)))
    const expired = ExpiredRows.make(context, shards, storing, transfers)
    const uptime = new UptimeRows(context, shards, storing, versions)
    if (game.has.timers) yield* supervised("uptime records", paced(recordEveryMs, recordEveryMs, uptime.write))
    const wake = yield* Waking.make(context, shards, { expired, fetch, transfers, uptime })
    yield* Retention.start(context, shards, { expired, versions, wake })
    const sweeping = yield* StoredRoomSweep.make(context, shards, storing, { fetch, transfers, versions })
    yield* supervised("room sweep", paced(StoredRoomSweep.everyMs, StoredRoomSweep.everyMs, sweeping.look))
    const migrationSender = yield* MigrationSender.make(context, shards, storing, { index, versions, wake })
    const keepUndone = UndoneRows.make(context, shards, storing, versions)
    shards.onDeposed = yield* UndoneRooms.sender(group, keepUndone)
    const archive = yield* ArchiveRows.make(context, storing, { transfers, versions })
    const port = yield* PortAnswers.make(context, shards, storing, {
      archive,
      expired,
      index,
      transfers,
      versions,
      wake
    })

    if (index !== null) {
      yield* supervised(
        "outbox index",
        paced(
          indexEveryMs,
          idleMs,
          Effect.suspend(() => index.look((room) => wake(room, undefined, "due")))
        )
      )
    }
    if (keepsTime(game) || index !== null) {
      yield* supervised(
        "room alarms",
        paced(Alarms.everyMs, Alarms.everyMs, Alarms.make(context, shards, storing, { index, versions, wake }))
      )
    }
    const retiring = Effect.unsafeMakeLatch()
    ;(yield* KnownRegistry).watch((registry) =>
      isRetiring(registry, group) ? retiring.unsafeOpen() : retiring.unsafeClose()
    )
    yield* supervised(
      "room departures",
      repeatedly(retiring.whenOpen(Effect.zipRight(migrationSender.sendAll, Effect.sleep(sendEveryMs))))
    )
    return {
      wake,
      isDone: (): boolean => migrationSender.isDone() && sweeping.isDone() && shards.unstored.size === 0,
      isUndoing: sweeping.isUndoing,
      closedRooms: sweeping.closedRooms,
      answer: answering(context, shards, storing, wake, migrationSender, keepUndone, port)
    }
  }
)
