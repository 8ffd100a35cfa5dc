/** Brings a room into memory on its owner: from this group's journal, from another version, or newly opened. */
import { Effect } from "effect"
import { setBounded } from "../../core/BoundedMap.ts"
import { headOf } from "../../core/RoomStore.ts"
import { keepsTime } from "../../core/RoomTime.ts"
import * as Boundary from "../../core/sequencer/Boundary.ts"
import { type Demand, hasSlot, suspendedIn } from "../../core/sequencer/Lifecycle.ts"
import { opening, type Seeds } from "../../core/sequencer/Opening.ts"
import type { OwnedShard } from "../../core/standby/OwnedShard.ts"
import { isRetiring } from "../../core/standby/Registry.ts"
import { type Head, roomsMax } from "../../protocol/Event.ts"
import type { RoomId, Seq } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { Capacity } from "../../services/Capacity.ts"
import { PlacementError } from "../../services/RoomPlacement.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import { shardOf, versionOf } from "../cluster/Ring.ts"
import { away, failedOpening, unloadable } from "../cluster/RoomEntity.ts"
import { freshSeeds } from "../ticking/Seeds.ts"
import { type Arrivals, outdated } from "./Arrivals.ts"
import type { ExpiredRows } from "./ExpiredRows.ts"
import type { HostedRoom } from "./HostedRoom.ts"
import { hasMoved, restore, wholeState } from "./RoomJournal.ts"
import type { RunnerContext, Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

const refusals = {
  "no-room": "The room does not exist, or the game does not accept these options.",
  "too-many-rooms": "This room's runner is full. Start another runner or raise --max-rooms.",
  "version": "This version of the game no longer opens rooms. Use a gateway that runs the new version."
}
const refuse = (reason: keyof typeof refusals) => new PlacementError({ reason, detail: refusals[reason] })
const storageFull = new PlacementError({
  reason: "too-many-rooms",
  detail: "The Raft storage is full of sleeping rooms. Close some, or use PostgreSQL."
})

/**
 * Opens a new room if there is none, unless `options` is undefined. Null means the game's defaults. To `close` a room
 * that cannot be loaded, it opens an empty one in its place.
 */
export type Wake = (
  room: RoomId,
  options?: RoomOptions | null,
  purpose?: Demand | "close"
) => Effect.Effect<HostedRoom, PlacementError>

export const make = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, storing: Storing, arrivals: Arrivals, expired: ExpiredRows) {
    const { game, group, measure, nowMs, supervisor } = context
    const [known, capacity] = yield* Effect.all([KnownRegistry, Capacity])
    const services = yield* Effect.context<Effect.Effect.Context<ReturnType<typeof freshSeeds>>>()

    const isNewest = (): boolean => known.now.members.every((one) => versionOf(one.group) <= game.version)
    const warnOfMove = yield* Effect.once(
      Effect.logWarning(
        "Rooms have moved to a newer version of the game. Start it, or take them back with --undo-version."
      )
    )

    const logged = new Map<RoomId, string>()
    const block = Effect.fnUntraced(function*(room: RoomId, reason: string) {
      if (logged.get(room) !== reason) {
        setBounded(logged, room, reason, roomsMax)
        measure("unmigrated", 1)
        const remedy = "Deploy the rules that saved it, or a new version that migrates it. " +
          `To discard the match, send DELETE /api/rooms/${room} to a gateway.`
        yield* Effect.annotateLogs(Effect.logError("cannot load a stored room"), { room, reason, remedy })
      }
      return yield* unloadable
    })

    const begin = (
      shard: OwnedShard,
      room: RoomId,
      seeds: Seeds,
      given: RoomOptions | null,
      before: Pick<Head, "seed" | "seq" | "why"> | null
    ): Effect.Effect<HostedRoom, PlacementError> => {
      const options = game.match && Boundary.options(game, given ?? game.match.defaults)
      if (isRetiring(known.now, group)) return refuse("version")
      if (options === null) return refuse("no-room")
      const drafts = [opening(room, seeds, options, null, before ?? undefined)]
      const { isUndecided, state } = supervisor.judge([{
        room,
        state: null,
        end: before,
        drafts,
        reign: shards.reignOf(shard)
      }])[0]!
      if (state === null) return isUndecided ? away : failedOpening
      measure("placements", 1, "opened")
      return Effect.succeed(shards.host(shard, state, []))
    }

    const load = Effect.fnUntraced(
      function*(room: RoomId, options?: RoomOptions | null, purpose: Demand | "close" = "client") {
        const [shard, hosted] = [shards.owned.get(shardOf(group, room)), shards.rooms.get(room)]
        // An ended room is unloaded as soon as its last event is in the journal.
        if (hosted?.state.sealed !== undefined) return yield* outdated
        if (hosted !== undefined) return hosted.state.ended ? yield* away : hosted
        if (shard === undefined) return yield* away
        /** Ask again after every wait. */
        const mayHost = (): boolean => shards.owned.get(shard.shard) === shard && shards.mayOrder(shard, nowMs())
        const seeds = yield* freshSeeds(game)
        const rows = yield* storing.journal(group, room)
        if (rows === null || !mayHost()) return yield* away
        const isFree = hasSlot(
          shards.rooms.size,
          () => suspendedIn(shards.states()),
          capacity.rooms,
          purpose === "close" ? "due" : purpose
        )
        if (!isFree) return yield* refuse("too-many-rooms")
        const [stored, isMoved] = [restore(game, rows), hasMoved(rows)]
        if (stored._tag === "blocked" && !isMoved) {
          // A sealed room belongs to the version that it is moving to.
          return yield* purpose === "close" && wholeState(rows)?.sealed === undefined
            ? begin(shard, room, seeds, null, { seq: rows.at(-1)!.seq as Seq })
            : block(room, stored.reason)
        }
        const own = stored._tag === "ready" ? stored.state : null
        const isHere = own !== null && !own.ended && !isMoved
        const recover = Effect.filterOrFail(expired.recover(shard, room, own), mayHost, () => away)
        const followsExpiry = isHere && own.sealed === undefined && own.predecessor?.why === "expired"
        if (followsExpiry) return shards.resume(shard, (yield* recover) ?? own)
        if (isHere && own.sealed === undefined) return shards.resume(shard, own)
        const arrived = yield* isHere
          ? arrivals.reclaim(shard, rows, own)
          : arrivals.fetch(shard, room, rows)
        if (arrived !== null) {
          return mayHost()
            ? shards.resume(shard, arrived, isHere ? undefined : "migrated")
            : yield* away
        }
        if (isMoved) return yield* Effect.zipRight(isNewest() ? warnOfMove : Effect.void, outdated)
        const mayHaveExpired = keepsTime(game) || (own?.why ?? own?.predecessor?.why) === "expired"
        const recovered = mayHaveExpired ? yield* recover : null
        if (recovered !== null) return shards.resume(shard, recovered)
        if (options === undefined) return yield* refuse("no-room")
        const isFull = keepsTime(game) && (yield* storing.rooms("journal", (all) => all.isFull))
        if (isFull === null || !mayHost()) return yield* away
        return yield* isFull ? storageFull : begin(shard, room, seeds, options, own && headOf(own))
      }
    )

    const wake: Wake = (room, options, purpose) =>
      Effect.tap(
        shards.roomLocks.hold(room, Effect.provide(load(room, options, purpose), services)),
        () => shards.flush()
      )
    return wake
  }
)
