/** A runner's handlers for the `Room` entity. @effect/cluster runs one call per room at a time. */
import * as Entity from "@effect/cluster/Entity"
import { Effect, Schema } from "effect"
import { memberOf } from "../../core/cluster/Registry.ts"
import { shardedLimit, suspendedMax } from "../../core/host/sequencer/Lifecycle.ts"
import { RoomId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { Capacity } from "../../services/clients/Capacity.ts"
import type { Placement, PlacementError } from "../../services/cluster/RoomPlacement.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import { shardOf } from "../cluster/Ring.ts"
import { away, Room as RoomEntity } from "../cluster/RoomEntity.ts"
import type { RunnerContext } from "./RunnerContext.ts"
import type { Shards } from "./Shards.ts"
import type { Wake } from "./Waking.ts"

const isRoom = Schema.is(RoomId)

export const layer = ({ group, supervisor }: RunnerContext, shards: Shards, wake: Wake) =>
  RoomEntity.toLayer(Effect.gen(function*() {
    const known = yield* KnownRegistry
    const capacity = yield* Capacity
    const room = (yield* Entity.CurrentAddress).entityId.slice(group.length + 1) as RoomId

    const status = Effect.suspend((): Effect.Effect<Placement, PlacementError> => {
      const shard = isRoom(room) ? shards.owned.get(shardOf(group, room)) : undefined
      const limit = shardedLimit(capacity.rooms, supervisor.olderPeers.size > 0)
      shards.flush()
      return shard === undefined ? away : Effect.succeed({
        reign: shards.reignOf(shard),
        standby: memberOf(known.now, shard.lock.standby)?.peerId ?? null,
        isOpen: shards.rooms.get(room)?.state.ended === false,
        free: Math.max(
          0,
          Math.min(limit, capacity.rooms + Math.min(shards.suspended, suspendedMax)) - shards.rooms.size
        )
      })
    })

    const load = (options?: RoomOptions | null, purpose?: "close") =>
      isRoom(room) ? Effect.zipRight(wake(room, options, purpose), status) : away

    const close = Effect.suspend(() => {
      const hosted = shards.rooms.get(room)
      if (hosted?.state.ended === false) shards.order(hosted, [{ _tag: "ended", why: "closed" }])
      return status
    })

    return {
      Status: () => status,
      Attach: () => load(),
      Open: ({ payload }) => load(payload.options),
      Close: () => Effect.zipRight(load(undefined, "close"), close)
    }
  }))
