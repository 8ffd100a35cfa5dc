/** A runner's periodic tasks: ticking rooms, writing the journal, checking states and publishing the lobby. */
import { Duration, Effect, Struct } from "effect"
import type { RoomState } from "../../core/Room.ts"
import { roomsMax } from "../../protocol/Event.ts"
import type { JournalRow } from "../../protocol/Registry.ts"
import { idleMs } from "../../services/Activity.ts"
import * as NodeLabels from "../../services/NodeLabels.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { summaryOf } from "../clients/ClusterPicture.ts"
import { Pace } from "../ticking/Pace.ts"
import * as StateAudit from "../ticking/StateAudit.ts"
import { ticksBehindMax } from "../ticking/TickLoop.ts"
import { longestWaitingFirst } from "./ActionWrites.ts"
import type { HostedRoom } from "./HostedRoom.ts"
import type { OutboxIndex } from "./OutboxIndex.ts"
import type { RunnerContext } from "./RunnerContext.ts"
import type { Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

/** Size at which a journal write is cut off; the remaining rooms wait for the next. */
const writeBytesMax = 256 * 1024

/**
 * One ticker drives all rooms. It sleeps after every tick, even when late, so that incoming messages get processed.
 * Ticks are aligned to the wall clock, so that a peer of several runners wakes once for all of them; correctness does
 * not depend on this.
 */
export const ticking = Effect.fnUntraced(
  function*({ game, nowMs, post }: RunnerContext, shards: Shards, afterwards: () => void) {
    const periodMs = 1_000 / game.tickRate
    const pace = new Pace(periodMs, yield* NodeLabels.ofMetrics)
    const clock = yield* Effect.clock
    const lastDueMs = (): number => nowMs() - clock.unsafeCurrentTimeMillis() % periodMs
    for (let dueMs = lastDueMs();; dueMs += periodMs) {
      for (let rest; (rest = post.activity.rest(0, idleMs)) !== null; dueMs = lastDueMs() + periodMs) {
        pace.paused()
        yield* rest
      }
      yield* clock.sleep(Duration.millis(Math.max(1, Math.round(dueMs - nowMs()))))
      if (nowMs() - dueMs > ticksBehindMax * periodMs) dueMs += Math.floor((nowMs() - dueMs) / periodMs) * periodMs
      pace.ticked(nowMs())
      shards.tick()
      shards.flush()
      afterwards()
    }
  }
)

/**
 * Writes the pending events of all rooms, or `only` of some, and returns whether it has left some for another write. Must
 * not run concurrently with itself.
 */
export const journaling = (
  { group, nowMs }: RunnerContext,
  shards: Shards,
  { append, mayAppend, probedAtMs }: Storing,
  index: OutboxIndex | null,
  only?: ReadonlyArray<HostedRoom>
): Effect.Effect<boolean> =>
  Effect.suspend(() => {
    const taken = new Map<HostedRoom, JournalRow>()
    let bytes = 0
    if (!mayAppend()) return Effect.succeed(false)
    const [atMs, probedMs] = [nowMs(), probedAtMs()]
    for (const room of only ?? longestWaitingFirst(shards.rooms)) {
      if (!room.needsWrite || index?.admits(room.shard, room.state) === false) continue
      const row = room.journal.take(room.state)
      taken.set(room, row)
      room.writtenAtMs = atMs
      if ((bytes += row.bytes.length) > writeBytesMax) break
    }
    const lists = index?.rows()
    const rows = [...taken.values(), ...lists?.rows ?? []]
    return rows.length === 0 ? Effect.succeed(false) : Effect.map(append(group, rows), (isKept) => {
      if (isKept === true) lists?.stored()
      for (const [room, row] of taken) {
        room.journal.written(row, isKept === true)
        room.noteWrite(isKept === true, probedMs)
        if (shards.owned.get(row.shard) === room.shard) shards.touch(room.shard)
      }
      shards.flush()
      return isKept === true && bytes > writeBytesMax
    })
  })

/** Checks some of the rooms' states for mistakes in the rules. */
export const auditing = ({ game }: RunnerContext, { rooms }: Shards): Effect.Effect<void> => {
  const audit = StateAudit.make(game, true)
  return Effect.suspend(() => audit(Array.from(rooms.values(), ({ state }) => state)))
}

export const shownOf = ({ rooms }: Shards): ReadonlyArray<RoomState> =>
  [...rooms.values()].flatMap(({ audience }) => audience.shown ?? [])

/** Sends the room list and the gateway list to the gateways of this game version, and updates the metrics. */
export const publishLobby = (
  { game, gateways: linked, measure, membership, nowMs }: RunnerContext,
  shards: Shards,
  { trouble }: Storing
) =>
  Effect.gen(function*() {
    const links = yield* PeerLinks
    const gateways = (yield* links.peers).filter(({ peerId }) => linked.has(peerId))
      .map(Struct.pick("peerId", "name", "address", "clientPort", "page"))
    const rooms = shownOf(shards).filter(({ ended }) => !ended).slice(0, roomsMax).map((state) =>
      summaryOf(game, state)
    )
    const problem = !membership.hasLease(nowMs()) ? "paused" as const : trouble() === null ? null : "storage" as const
    yield* links.broadcast(linked, "shards", {
      _tag: "lobby",
      rooms,
      gateways,
      ...(problem && { problem }),
      ...(trouble() !== null && { isStorageFailing: true }),
      ...(trouble() === null && membership.awaitsHandover(nowMs()) && { awaitsHandover: true }),
      readsLongIds: true
    })
    const [hosted, now] = [[...shards.rooms.values()], nowMs()]
    measure("rooms", hosted.length)
    measure("unprotected", hosted.filter(({ shard }) => shard.lock.standby === 0).length)
    measure("lag", Math.max(0, ...hosted.map(({ shard }) => shard.lagMs(now))) / 1_000)
  })
