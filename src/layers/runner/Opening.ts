/** A runner's handlers for the `Room` entity. @effect/cluster runs one call per room at a time. */
import * as Entity from "@effect/cluster/Entity"
import { Effect, Schema } from "effect"
import * as Room from "../../core/Room.ts"
import { headOf } from "../../core/RoomStore.ts"
import * as Boundary from "../../core/sequencer/Boundary.ts"
import { opening, type Seeds } from "../../core/sequencer/Opening.ts"
import type { OwnedShard } from "../../core/standby/OwnedShard.ts"
import { isRetiring, memberOf } from "../../core/standby/Registry.ts"
import { RoomId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { Capacity } from "../../services/Capacity.ts"
import { type Placement, PlacementError } from "../../services/RoomPlacement.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import { shardOf } from "../cluster/Ring.ts"
import { away, Room as RoomEntity } from "../cluster/RoomEntity.ts"
import { freshSeeds } from "../ticking/Seeds.ts"
import { restore } from "./RoomJournal.ts"
import type { RunnerContext, Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

const refusals = {
  "no-room": "The room does not exist, or the game does not accept these options.",
  "too-many-rooms": "This room's runner is full. Start another runner or raise --max-rooms.",
  "version": "This version of the game no longer opens rooms. Use a gateway that runs the new version."
}
const refuse = (reason: keyof typeof refusals) => new PlacementError({ reason, detail: refusals[reason] })
const isRoom = Schema.is(RoomId)

export const layer = (
  { game, group, measure, nowMs, threw }: RunnerContext,
  shards: Shards,
  { journal }: Storing
) =>
  RoomEntity.toLayer(Effect.gen(function*() {
    const known = yield* KnownRegistry
    const capacity = yield* Capacity
    const room = (yield* Entity.CurrentAddress).entityId.slice(group.length + 1) as RoomId

    const owned = (): OwnedShard | undefined => isRoom(room) ? shards.owned.get(shardOf(group, room)) : undefined

    const status = Effect.suspend((): Effect.Effect<Placement, PlacementError> => {
      const shard = owned()
      shards.flush()
      return shard === undefined ? away : Effect.succeed({
        reign: shards.reignOf(shard),
        standby: memberOf(known.now, shard.lock.standby)?.peerId ?? null,
        isOpen: shards.rooms.get(room)?.state.ended === false,
        free: Math.max(0, capacity.rooms - shards.rooms.size)
      })
    })

    const begin = (shard: OwnedShard, seeds: Seeds, given: RoomOptions | null, before: Room.RoomState | null) => {
      const options = game.match && Boundary.options(game, given ?? game.match.defaults)
      if (isRetiring(known.now, group)) return refuse("version")
      if (options === null) return refuse("no-room")
      const event = Room.numbered(
        opening(room, seeds, options, null, before === null ? undefined : headOf(before)),
        before
      )
      const state = Room.fold(game, null, event, shards.reignOf(shard), (thrown) => threw(room, thrown))
      if (typeof state === "string") return refuse("no-room")
      shards.host(shard, state, [])
      measure("placements", 1, "opened")
      return status
    }

    /** Loads the room from the journal. If it is not there, opens a new one unless `options` is undefined. */
    const wake = Effect.fnUntraced(function*(options?: RoomOptions | null) {
      const [shard, hosted] = [owned(), shards.rooms.get(room)]
      // An ended room is unloaded as soon as its last event is in the journal.
      if (hosted !== undefined) return yield* hosted.state.ended ? away : status
      const seeds = yield* freshSeeds(game)
      const rows = shard && (yield* journal(group, room))
      if (
        shard === undefined || rows == null || owned() !== shard || shards.rooms.has(room) ||
        !shards.mayOrder(shard, nowMs())
      ) {
        return yield* away
      }
      if (shards.rooms.size >= capacity.rooms) return yield* refuse("too-many-rooms")
      const state = restore(game, rows)
      if (state === null || state.ended) {
        return yield* options === undefined
          ? refuse("no-room")
          : begin(shard, seeds, options, state)
      }
      shards.resume(shard, state)
      return yield* status
    })

    const close = Effect.suspend(() => {
      const hosted = shards.rooms.get(room)
      if (hosted?.state.ended === false) shards.order(hosted, [{ _tag: "ended", why: "closed" }])
      return status
    })

    return {
      Status: () => status,
      Attach: () => wake(),
      Open: ({ payload }) => wake(payload.options),
      Close: () => Effect.zipRight(wake(), close)
    }
  }))
