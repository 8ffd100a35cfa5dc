/** Finds the one history of a name among all groups, and stores it in this group, under this runner's rules. */
import { Effect } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { originOf } from "../../../core/host/RulesId.ts"
import { closedRoom } from "../../../core/replication/updates/ClosedRoom.ts"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import { renewedOnce } from "../../../core/room/Renewal.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { roomsMax } from "../../../protocol/Event.ts"
import type { RoomId, Seq } from "../../../protocol/Ids.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import * as UndoNotices from "../../hosting/backend/UndoNotices.ts"
import { versionOf } from "../placement/Ring.ts"
import { away, unloadable } from "../placement/RoomEntity.ts"
import * as RoomCalling from "../rooms/RoomCalling.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import { isClaim, isLive, isReleased, latestOf, type Namesake, ranked } from "./Namesakes.ts"
import * as RulesChange from "./RulesChange.ts"
import type { Transfers } from "./Transfers.ts"
import type { Versions } from "./Versions.ts"

/** Gateways ask twice a second, and each attempt pauses the old room. */
const retryAfterMs = 5_000
const searchesMax = 6
const noticeWithinMs = 1_000
const lostName = "another room has the same name"

export const outdated = new PlacementError({
  reason: "outdated",
  detail: "This room has moved to a newer version of the game."
})

/**
 * - `ready`: this runner may host the state.
 * - `free`: there is no room. `end` is the last one of that name, and `own` is what this group has stored under it.
 * - `blocked`: the room cannot continue under these rules.
 */
export type Arrival =
  | { readonly _tag: "ready"; readonly state: RoomState; readonly cause: "migrated" | "woken" }
  | { readonly _tag: "free"; readonly end: RoomState | null; readonly own: Namesake | undefined }
  | { readonly _tag: "blocked"; readonly error: PlacementError; readonly room: Namesake }

/** Null if the storage has changed, and has to be searched again. */
type Step = Effect.fn.Return<Arrival | null, PlacementError>

/** The extra number makes gateways replace the sealed state that they hold. */
const unsealed = ({ sealed: _, ...state }: RoomState): RoomState => {
  const seq = state.seq + 1 as Seq
  return { ...state, seq, unsealedAt: seq }
}

/** An earlier release may have opened `own` beside a room that did not fit. That one waits, rather than close the name. */
const wouldDisplace = (context: RunnerContext, one: Namesake, own: Namesake | undefined): boolean =>
  own !== undefined && !isClaim(own) && own.last.epoch > one.last.epoch
  && (one.problem !== null || RulesChange.decide(context, one.state!, () => true)?._tag === "stranded")

/** The version of the game that saved the room. */
const savedBy = ({ group, state }: Namesake): number => state === null ? versionOf(group) : originOf(state)!.version

/** Logs each room's problem once, and remembers it for a moment. */
const failuresOf = ({ game, measure, nowMs }: RunnerContext) => {
  const all = new Map<RoomId, { readonly error: PlacementError; readonly reason: string; readonly atMs: number }>()
  return {
    recent: (room: RoomId): PlacementError | null =>
      nowMs() - (all.get(room)?.atMs ?? -Infinity) < retryAfterMs ? all.get(room)!.error : null,
    add: Effect.fnUntraced(function*(one: Namesake, reason: string, isMigration: boolean) {
      const { room } = one.last
      const closed = closedRoom(game, room, savedBy(one))
      const error = isMigration
        ? new PlacementError({ reason: closed.reason, detail: closed.notice, problem: reason })
        : unloadable
      if (all.get(room)?.reason !== reason) {
        measure("unmigrated", 1)
        const remedy =
          `Deploy the rules that saved it, or ${
            isMigration ? "correct the migration" : "a new version that migrates it"
          }. ` +
          `To discard the match, run "hostless rooms delete ${idOfRoom(room)}".`
        const message = isMigration ? "migration failed" : "cannot load a stored room"
        yield* Effect.annotateLogs(Effect.logError(message), { room, reason, remedy })
      }
      setBounded(all, room, { error, reason, atMs: nowMs() }, roomsMax)
      return error
    })
  }
}

/** Hold the room's lock, and call it only while the room is not in memory. */
export type Fetch = (shard: OwnedShard, room: RoomId) => Effect.Effect<Arrival, PlacementError>

export const make = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, versions: Versions, transfers: Transfers) {
    const { game, group } = context
    const call = yield* RoomCalling.make
    const failures = failuresOf(context)
    const notices = yield* UndoNotices.make
    const { holderOf } = versions

    /** Whether the room stays with newer rules. */
    const isAhead = (one: Namesake): boolean => {
      const { group: from, state } = one
      if (state?.stranded === undefined && versions.isRunning(from) && versions.isNewer(from)) return true
      const version = savedBy(one)
      return from !== group && version > game.version && !versions.mayUndo(version) &&
        (state === null || !isUnused(state))
    }

    const blocked = (room: Namesake, reason: string, isMigration: boolean): Effect.Effect<Arrival> =>
      Effect.map(failures.add(room, reason, isMigration), (error) => ({ _tag: "blocked", error, room }))

    /** Asks another group's runner to seal the room. If this group has sealed it, reminds the successor instead. */
    const negotiate = Effect.fnUntraced(function*(one: Namesake) {
      const { room } = one.last
      const holder = holderOf(one)
      const successor = versions.successor()
      if (holder !== undefined) {
        yield* failures.recent(room) ?? Effect.void
        const answer = yield* call(holder, { _tag: "give", room, version: game.version })
        if (answer._tag === "refused") return yield* Effect.flip(failures.add(one, answer.detail, true))
        return answer._tag === "later" ? yield* away : "changed"
      }
      if (one.group !== group || one.state?.sealed === undefined || successor === undefined) return "free"
      const owner = versions.ownerOf(successor, room)
      const answer = owner && (yield* call(owner, { _tag: "take", room, version: game.version }))
      return answer?._tag === "refused" || answer?._tag === "none" ? "free" : yield* outdated
    })

    /** Logs the change of rules that the room needs, if any. That replaces `own`. */
    const convert = Effect.fnUntraced(function*(shard: OwnedShard, one: Namesake, own: Namesake | undefined): Step {
      const stored = one.group === group && one.state!.sealed !== undefined ? unsealed(one.state!) : one.state!
      const state = renewedOnce(game, stored, versions.availableSinceMs(originOf(stored)!.version), context.wallMs())
      const change = RulesChange.decide(context, state, versions.mayUndo)
      if (change === null && stored === one.state && one.group === group) {
        return { _tag: "ready", state, cause: "woken" }
      }
      const mayPlayOn = one.group !== group && versions.isRunning(one.group)
      if (change?._tag === "stranded" && (state.stranded !== undefined || mayPlayOn)) {
        return yield* blocked(one, change.problem, change.from.version !== game.version)
      }
      const rival = own !== one && own !== undefined && isLive(own) ? own : undefined
      if (rival?.problem != null) return yield* blocked(rival, rival.problem, false)
      if (change?._tag === "undone" || change?._tag === "aside") {
        yield* Effect.timeoutFail(notices.untilTold(change), { duration: noticeWithinMs, onTimeout: () => away })
        yield* transfers.setAside(shard, one, "its version was undone")
      }
      if (change?._tag === "aside" && rival !== undefined && !isReleased(rival)) {
        return yield* Effect.as(transfers.put(shard, one, rival.state!), null)
      }
      if (rival !== undefined) yield* transfers.setAside(shard, rival, lostName)
      const entry = change === null ? state : RulesChange.entryOf(context, change, shards.reignOf(shard), "start")
      yield* transfers.put(shard, one, entry)
      if (change !== null) yield* RulesChange.log(context, change)
      return null
    })

    const step = Effect.fnUntraced(function*(shard: OwnedShard, room: RoomId, all: ReadonlyArray<Namesake>): Step {
      const live = ranked(all, group)
      const own = all.find((one) => one.group === group)
      if (live.length === 0) return { _tag: "free", end: latestOf(all.filter(({ isMoved }) => !isMoved)), own }
      const first = live[0]!
      const here = live.find((one) => one === own)
      if (first.lacksMigration) return yield* blocked(first, first.problem!, true)
      const best = isAhead(first) || wouldDisplace(context, first, here) ? here : first
      if (best === undefined) return yield* outdated
      if (best !== first && isClaim(best)) {
        yield* transfers.put(shard, best, { ...best.state!, seq: best.last.seq + 1 as Seq, ended: true })
        return yield* outdated
      }
      if ((yield* negotiate(best)) === "changed") return null
      if (best.problem !== null) return yield* blocked(best, best.problem, false)
      const arrival = yield* convert(shard, best, own)
      if (arrival?._tag !== "ready") return arrival
      // Two groups may have claimed the name at once. Each searches after its write, so at least one sees the other.
      if (isClaim(best) && !(yield* transfers.isComplete(room, all))) return null
      for (const loser of live.slice(live.indexOf(best) + 1).filter((one) => holderOf(one) === undefined)) {
        yield* transfers.setAside(shard, loser, lostName)
        yield* transfers.put(shard, loser, arrival.state)
      }
      return arrival
    })

    const fetch: Fetch = Effect.fnUntraced(function*(shard, room) {
      for (let count = 0, wasElsewhere = false; count < searchesMax; count++) {
        const all = yield* transfers.search(room)
        wasElsewhere ||= !all.some((one) => one.group === group && isLive(one))
        if (shards.owned.get(shard.shard) !== shard) break
        const arrival = yield* step(shard, room, all)
        if (arrival !== null) {
          return arrival._tag === "ready" && wasElsewhere
            ? { ...arrival, cause: "migrated" }
            : arrival
        }
      }
      return yield* away
    })
    return fetch
  }
)
