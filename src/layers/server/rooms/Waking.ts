/** Brings a room into memory on its owner: from this group's journal, from another version, or newly opened. */
import { Effect } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import { isRetiring } from "../../../core/cluster/Registry.ts"
import { isTombstone } from "../../../core/cluster/Tombstone.ts"
import * as Boundary from "../../../core/host/sequencer/Boundary.ts"
import { clientRoomsMax, type Demand, demandFor, hasSlot } from "../../../core/host/sequencer/Lifecycle.ts"
import { opening, type Seeds } from "../../../core/host/sequencer/Opening.ts"
import { headOf } from "../../../core/replication/RoomStore.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { keepsTime } from "../../../core/room/RoomTime.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import type { Head } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { shardedRoomsMax } from "../../../protocol/Limits.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import { isBackendRoom } from "../../../protocol/Unlisted.ts"
import { Capacity } from "../../../services/clients/Capacity.ts"
import { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import { Memory } from "../../../services/node/Memory.ts"
import { freshSeeds } from "../../hosting/Seeds.ts"
import type { ExpiredRows } from "../archive/ExpiredRows.ts"
import type { UptimeRows } from "../archive/UptimeRows.ts"
import { type Fetch, outdated } from "../deploys/MigrationReceiver.ts"
import type { Namesake } from "../deploys/Namesakes.ts"
import type { Transfers } from "../deploys/Transfers.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { shardOf } from "../placement/Ring.ts"
import { away } from "../placement/RoomEntity.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import type { HostedRoom } from "./HostedRoom.ts"
import type { Shards } from "./Shards.ts"

const refusals = {
  "no-room": "The room does not exist, or the game does not accept these options.",
  "deleted": "The room has been deleted.",
  "refused": "The game's rules failed to open this room.",
  "too-many-rooms": "This room's runner is full. Start another runner or raise --max-rooms.",
  "version": "This version of the game no longer opens rooms. Use a gateway that runs the new version."
}
const outOfMemory = new PlacementError({
  reason: "too-many-rooms",
  detail: "This room's runner is short of memory. Start another runner, or give this one more."
})
const refuse = (reason: keyof typeof refusals) => new PlacementError({ reason, detail: refusals[reason] })

type Purpose = Demand | "player" | "close"

export interface Place {
  readonly room: RoomId
  readonly reign: ReignRef
  /** The end of the previous room of that name. */
  readonly end: End | null
}

/** Makes the first state of a room that a backend opens. */
export type Opener = (place: Place, seeds: Seeds) => Effect.Effect<RoomState, PlacementError>

/**
 * Opens a new room if there is none, unless `options` is undefined. Null means the game's defaults. To `close` a room
 * that cannot be loaded, it opens an empty one in its place. For a `player`, a stored room with seats may exceed `--max-rooms`.
 */
export type Wake = (
  room: RoomId,
  options?: RoomOptions | Opener | null,
  purpose?: Purpose
) => Effect.Effect<HostedRoom, PlacementError>

interface Parts {
  readonly expired: ExpiredRows
  readonly fetch: Fetch
  readonly transfers: Transfers
  readonly uptime: UptimeRows
}

type End = Pick<Head, "seed" | "seq" | "why">

const opened = (
  { game, ruleRunner }: RunnerContext,
  { end, reign, room }: Place,
  seeds: Seeds,
  given: RoomOptions | Opener | null
): Effect.Effect<RoomState, PlacementError> => {
  if (typeof given === "function") return given({ end, reign, room }, seeds)
  const optionRules = optionRulesOf(game)
  const options = optionRules && Boundary.options(game, given ?? optionRules.defaults)
  if (options === null) return refuse("no-room")
  const drafts = [opening(room, seeds, options, null, end ?? undefined)]
  const { isUndecided, state } = ruleRunner.judge([{ room, state: null, end, drafts, reign }])[0]!
  return state !== null ? Effect.succeed(state) : isUndecided ? away : refuse("refused")
}

export const make = Effect.fnUntraced(
  function*(context: RunnerContext, shards: Shards, { expired, fetch, transfers, uptime }: Parts) {
    const { game, group, measure, nowMs } = context
    const [known, capacity, memory] = yield* Effect.all([KnownRegistry, Capacity, Memory])
    const services = yield* Effect.context<Effect.Effect.Context<ReturnType<typeof freshSeeds>>>()
    /** The new rooms that have a slot, and are waiting for the storage. */
    const claiming = new Set<RoomId>()

    /** Ask again after every wait. */
    const admit = (shard: OwnedShard, room: RoomId, purpose: Purpose): Effect.Effect<void, PlacementError> => {
      if (shards.owned.get(shard.shard) !== shard || !shards.mayOrder(shard, nowMs())) return away
      if (claiming.has(room)) return Effect.void
      const demand = purpose === "client" ? demandFor(room) : "due"
      if (demand === "client" && memory.level() !== "enough") return outOfMemory
      if ((purpose === "player" || demand === "match") && memory.level() === "spent") return outOfMemory
      const openRooms = shards.rooms.size + claiming.size
      const limit = clientRoomsMax(game, capacity.rooms, shardedRoomsMax)
      return hasSlot(openRooms, () => shards.suspended, limit, demand, shardedRoomsMax)
        ? Effect.void
        : refuse("too-many-rooms")
    }

    const load = Effect.fnUntraced(
      function*(room: RoomId, options?: RoomOptions | Opener | null, purpose: Purpose = "client") {
        const shard = shards.owned.get(shardOf(group, room))
        const hosted = shards.rooms.get(room)
        // An ended room is unloaded as soon as its last event is in the journal.
        if (hosted?.state.sealed !== undefined) return yield* outdated
        if (hosted !== undefined) return hosted.state.ended ? yield* away : hosted
        if (shard === undefined || shards.unstored.has(room)) return yield* away
        const admitted = (mayHaveSeats: boolean) =>
          Effect.suspend(() => admit(shard, room, purpose === "player" && !mayHaveSeats ? "client" : purpose))
        const resume = (state: RoomState, cause?: "migrated" | "woken") =>
          Effect.gen(function*() {
            if (state.time?.deadlineMs != null && !(yield* uptime.read(shard, state))) return yield* away
            yield* admitted(state.seats.length > 0)
            return shards.resume(shard, state, cause)
          })

        /** The room is stored before it is hosted, and then has to be the only one of its name. */
        const open = Effect.fnUntraced(function*(replaced: Namesake | undefined, end: End | null) {
          yield* isRetiring(known.now, group) ? refuse("version") : admitted(false)
          claiming.add(room)
          const place = { room, end, reign: shards.reignOf(shard) }
          const state = yield* opened(context, place, yield* freshSeeds(game), options ?? null)
          yield* transfers.put(shard, replaced, state)
          const winner = yield* fetch(shard, room)
          if (winner._tag !== "ready") return yield* away
          if (winner.state.seed !== state.seed || winner.state.seq !== state.seq) return yield* resume(winner.state)
          yield* admitted(false)
          measure("placements", 1, "opened")
          return shards.host(shard, state, [], 0)
        }, Effect.ensuring(Effect.sync(() => claiming.delete(room))))

        yield* admitted(true)
        const found = yield* fetch(shard, room)
        if (found._tag === "blocked") {
          return yield* purpose === "close" ? open(found.room, { seq: found.room.last.seq }) : found.error
        }
        if (found._tag === "ready") {
          const followsExpiry = found.state.predecessor?.why === "expired"
          const recovered = followsExpiry ? yield* expired.recover(shard, room, found.state) : null
          return yield* resume(recovered ?? found.state, found.cause)
        }
        const { end, own } = found
        const mayHaveExpired = keepsTime(game) || (end?.why ?? end?.predecessor?.why) === "expired"
        const recovered = mayHaveExpired ? yield* expired.recover(shard, room, end, own) : null
        if (recovered !== null) return yield* resume(recovered)
        const mayOpen = typeof options === "function" || (options !== undefined && !isBackendRoom(room))
        if (!mayOpen) return yield* isTombstone(end) ? refuse("deleted") : refuse("no-room")
        return yield* open(own, end && headOf(end))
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
