/** Waits until a runner may tell a backend about a room's state. Everything fails with `away` if it loses the room. */
import { Effect } from "effect"
import type { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import { succeeded } from "../deploys/Transfers.ts"
import { away } from "../placement/RoomEntity.ts"
import type { HostedRoom } from "../rooms/HostedRoom.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"

type Confirmed = Effect.Effect<void, PlacementError>

const observe = (shards: Shards, isOver: () => boolean, holds: () => boolean): Confirmed =>
  Effect.async((resume) => {
    const look = (): void => {
      if (!isOver()) return
      shards.observers.delete(look)
      resume(holds() ? Effect.void : Effect.fail(away))
    }
    shards.flush()
    shards.observers.add(look)
    look()
    return Effect.sync(() => shards.observers.delete(look))
  })

const until = (shards: Shards, room: HostedRoom, holds: () => boolean): Confirmed =>
  observe(shards, () => holds() || shards.rooms.get(room.state.room) !== room, holds)

/** Until the standby holds the present state. */
export const shown = (shards: Shards, room: HostedRoom): Confirmed => {
  const { seq } = room.state
  return until(shards, room, () => (room.audience.shown?.seq ?? 0) >= seq)
}

/** Until the storage has it too. It needs both, because a standby that takes over replaces the stored state with its own. */
export const stored = (shards: Shards, room: HostedRoom): Confirmed => {
  const { seq } = room.state
  room.storeNow()
  return Effect.zipRight(shown(shards, room), until(shards, room, () => room.journal.kept >= seq))
}

/** Until the storage has the present state of every room here. */
export const allStored = (shards: Shards): Confirmed =>
  Effect.suspend(() => {
    const wanted = shards.awake().map((room) => ({ room, seq: room.state.seq }))
    const isStored = ({ room, seq }: typeof wanted[number]): boolean => room.journal.kept >= seq
    const behind = wanted.filter((one) => !isStored(one))
    for (const { room } of behind) room.storeNow()
    return observe(
      shards,
      () => behind.every((one) => isStored(one) || shards.rooms.get(one.room.id) !== one.room),
      () => behind.every(isStored) && shards.unstored.size === 0
    )
  })

/** An answer without a new event passes no fence, so a deposed owner would give it from an outdated state. */
export const stillOwned = (shards: Shards, storing: Storing, { shard }: HostedRoom): Confirmed =>
  Effect.flatMap(succeeded(storing.read), () => shards.owned.get(shard.shard) === shard ? Effect.void : away)
