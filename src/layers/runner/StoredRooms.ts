/** Starts the parts of a runner that move rooms between its memory, the storage and other versions of the game. */
import { Effect } from "effect"
import { keepsTime } from "../../core/RoomTime.ts"
import { listingOf, ownRoom } from "../../core/sequencer/Sleep.ts"
import { isRetiring } from "../../core/standby/Registry.ts"
import { migrate, migratesFrom } from "../../games/Migrate.ts"
import { ownRoomsMax } from "../../protocol/Listing.ts"
import type { RoomAnswer, RoomCallOf } from "../../protocol/RoomCalls.ts"
import { idleMs, paced } from "../../services/Activity.ts"
import { ClusterStorageError } from "../../services/ClusterStorage.ts"
import { organ, repeatedly } from "../../services/Organs.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import { later } from "../cluster/RoomCalling.ts"
import type { Answering } from "../cluster/RoomList.ts"
import * as UndoneRooms from "../cluster/UndoneRooms.ts"
import * as Alarms from "./Alarms.ts"
import * as Arrivals from "./Arrivals.ts"
import * as Departures from "./Departures.ts"
import * as ExpiredRows from "./ExpiredRows.ts"
import type { OutboxIndex } from "./OutboxIndex.ts"
import * as Retention from "./Retention.ts"
import type { RunnerContext, Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"
import * as Sweeping from "./Sweeping.ts"
import * as UndoneRows from "./UndoneRows.ts"
import * as Versions from "./Versions.ts"
import * as Waking from "./Waking.ts"

const sendEveryMs = 100
const indexEveryMs = 100

const problemOf = ({ game, undoVersion }: RunnerContext, { hasRooms }: Storing): string | null =>
  undoVersion !== undefined && undoVersion <= game.version
    ? `undoVersion must be a version above this runner's, which is ${game.version}.`
    : !hasRooms && (keepsTime(game) || (game.migrations ?? undoVersion) !== undefined)
    ? `This cluster storage has no "rooms", which a game with migrations, deadlines or a lifetime needs.`
    : null

const answering = (
  { game }: RunnerContext,
  shards: Shards,
  storing: Storing,
  wake: Waking.Wake,
  departures: Departures.Departures,
  keepUndone: UndoneRooms.Keep
): Answering => {
  const take = ({ room }: RoomCallOf<"take">): Effect.Effect<RoomAnswer> =>
    Effect.match(wake(room), {
      onSuccess: () => ({ _tag: "done" }),
      onFailure: ({ detail, reason }) =>
        reason === "migration" || reason === "outdated" ? { _tag: "refused", detail } : later
    })

  const offer = ({ state, version }: RoomCallOf<"offer">): RoomAnswer => {
    const result = migrate(game, version, state)
    return typeof result === "string" ? { _tag: "refused", detail: result } : { _tag: "done" }
  }

  /** Without a lifetime, only rooms in memory have seats. */
  const own = Effect.fnUntraced(function*({ accountId }: RoomCallOf<"own">) {
    const listed = game.lifetime === undefined
      ? Array.from(shards.rooms, ([room, { state }]) => ({ room, listing: listingOf(game, state) }))
      : yield* storing.rooms("journal", (all) => all.listed(accountId))
    const rooms = listed?.flatMap(({ listing, room }) => ownRoom(room, listing, accountId) ?? [])
    return rooms === undefined ? later : { _tag: "own", rooms: rooms.slice(0, ownRoomsMax) } as RoomAnswer
  })

  return (call, from) =>
    call._tag === "own"
      ? own(call)
      : call._tag === "undone"
      ? keepUndone(call)
      : call._tag === "give"
      ? departures.give(call, from)
      : !migratesFrom(game, call.version)
      ? Effect.succeed({ _tag: "none" })
      : call._tag === "take"
      ? take(call)
      : Effect.sync(() => offer(call))
}

export const start = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, storing: Storing, index: OutboxIndex | null) {
    const detail = problemOf(context, storing)
    if (detail !== null) return yield* Effect.die(new ClusterStorageError({ reason: "refused", detail }))
    const { game, group, undoVersion } = context
    const versions = yield* Versions.make(context, storing)
    const arrivals = yield* Arrivals.make(context, storing, versions, index)
    const expired = ExpiredRows.make(context, shards, storing, index)
    const wake = yield* Waking.make(context, shards, storing, arrivals, expired)
    yield* Retention.start(context, shards, { expired, versions, wake })
    const sweeping = yield* Sweeping.make(context, shards, storing, versions, arrivals)
    yield* organ("room sweep", paced(Sweeping.everyMs, Sweeping.everyMs, sweeping.look))
    const departures = yield* Departures.make(context, shards, storing, { index, versions, wake })
    const keepUndone = UndoneRows.make(context, shards, storing)
    shards.onDeposed = yield* UndoneRooms.sender(group, keepUndone)

    if (index !== null) {
      yield* organ(
        "outbox index",
        paced(
          indexEveryMs,
          idleMs,
          Effect.suspend(() => index.look((room) => wake(room, undefined, "due")))
        )
      )
    }
    if (keepsTime(game) || (game.migrations ?? undoVersion) !== undefined) {
      yield* organ(
        "room alarms",
        paced(Alarms.everyMs, Alarms.everyMs, Alarms.make(context, shards, storing, { index, versions, wake }))
      )
    }
    const retiring = Effect.unsafeMakeLatch()
    ;(yield* KnownRegistry).watch((registry) =>
      isRetiring(registry, group) ? retiring.unsafeOpen() : retiring.unsafeClose()
    )
    yield* organ(
      "room departures",
      repeatedly(retiring.whenOpen(Effect.zipRight(departures.sendAll, Effect.sleep(sendEveryMs))))
    )
    return {
      wake,
      isDone: (): boolean => departures.isDone() && sweeping.isDone(),
      answer: answering(context, shards, storing, wake, departures, keepUndone)
    }
  }
)
