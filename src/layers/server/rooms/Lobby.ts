/** What a runner tells the gateways of its game version every second: its rooms, the other gateways and its problems. */
import { Effect, Struct } from "effect"
import * as RoomChanges from "../../../core/client/session/RoomChanges.ts"
import { roomsMax } from "../../../protocol/Event.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { RoomSummary } from "../../../protocol/Session.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { summaryOf } from "../../clients/ClusterPicture.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import { selectShown } from "./PeriodicTasks.ts"
import type { Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

export const make = Effect.fnUntraced(function*(context: RunnerContext, shards: Shards, { trouble }: Storing) {
  const { game, gateways: linked, measure, membership, nowMs } = context
  const links = yield* PeerLinks
  const summaries = selectShown(shards, (state) => state.ended ? undefined : summaryOf(game, state))
  /** The gateways that hold the list which was sent last, and so need only its changes. */
  const upToDate = new Set<PeerId>()
  let sent = { number: 0, all: [] as ReadonlyArray<RoomSummary>, rooms: [] as ReadonlyArray<RoomSummary>, isCut: false }

  const updateGauges = (): void => {
    const owned = [...shards.owned.values()].filter(({ rooms }) => rooms.size > 0)
    measure("rooms", shards.rooms.size)
    measure("unprotected", owned.reduce((sum, { lock, rooms }) => sum + (lock.standby === 0 ? rooms.size : 0), 0))
    measure("lag", Math.max(0, ...owned.map((shard) => shard.lagMs(nowMs()))) / 1_000)
  }

  const publish = Effect.gen(function*() {
    const before = sent
    const all = yield* summaries
    const rooms = all === before.all ? before.rooms : RoomChanges.shortened(all, roomsMax)
    const isCut = all === before.all ? before.isCut : RoomChanges.omitsListed(rooms, all)
    sent = { number: before.number + 1, all, rooms, isCut }
    const problem = !membership.hasLease(nowMs()) ? "paused" as const : trouble() === null ? null : "storage" as const
    const lobby = {
      _tag: "lobby",
      number: sent.number,
      gateways: (yield* links.peers).filter(({ peerId }) => linked.has(peerId))
        .map(Struct.pick("peerId", "name", "address", "clientPort", "page")),
      ...(problem && { problem }),
      ...(trouble() !== null && { isStorageFailing: true as const }),
      ...(trouble() === null && membership.awaitsHandover(nowMs()) && { awaitsHandover: true as const }),
      ...(isCut && { hasMoreRooms: true as const })
    } as const
    for (const gateway of upToDate) if (!linked.has(gateway)) upToDate.delete(gateway)
    const others = [...linked].filter((gateway) => !upToDate.has(gateway))
    const changes = RoomChanges.between(before.rooms, rooms)
    yield* links.broadcast([...upToDate], "shards", { ...lobby, rooms: [], changes })
    if (others.length > 0) yield* links.broadcast(others, "shards", { ...lobby, rooms })
    updateGauges()
  })

  return {
    publish,
    /** Call with each greeting of a gateway. */
    greeted: (gateway: PeerId, holdsRooms: boolean): void =>
      void (holdsRooms ? upToDate.add(gateway) : upToDate.delete(gateway))
  }
})
