/** Builds the status of a runner or gateway in the same shape as that of any other node. */
import { Clock, Effect } from "effect"
import { locksOf } from "../../../core/cluster/Registry.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { Clock as Ticks, Epoch, Seq } from "../../../protocol/Ids.ts"
import { Counters, type ElectionStatus, type ShardingStatus, type Status } from "../../../protocol/Status.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { summaryOf } from "../../clients/ClusterPicture.ts"
import { Supervision } from "../../hosting/faults/Supervision.ts"
import { playersIn, roomOf } from "../../hosting/PlayerStatuses.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import * as RoomList from "../rooms/RoomList.ts"

export interface Own
  extends Pick<Status, "closedRooms" | "role" | "storage" | "waitsFor">, Pick<ShardingStatus, "isDrained" | "isServing">
{
  /** Why the process is not ready for players, or null if it is. Anyone can read this at `/ready`. */
  readonly notReady: string | null
  readonly rooms: () => ReadonlyArray<RoomState>
  readonly counters: Partial<Counters> & { readonly inputsInvalid?: number }
}

/** The `waitsFor` of `core/cluster/Membership`. */
export const handover = "the old runners, which it cannot reach, to stop"

const zeros = Object.fromEntries(Object.keys(Counters.fields).map((name) => [name, 0])) as Counters

/** Status fields that only apply when one host orders all rooms. */
const hostless = {
  shape: "cluster",
  behind: null,
  host: null,
  missing: [],
  unanswered: [],
  tooSlow: [],
  firstViewMs: null,
  loadMs: null,
  reigns: []
} as const

/** Runners elect no host, which `assignedBy` shows. */
const election: ElectionStatus = {
  by: "raft",
  assignedBy: "registry",
  group: null,
  term: null,
  voters: [],
  index: null
}

export const make = Effect.fnUntraced(function*(own: Effect.Effect<Own>, answer?: RoomList.Answering) {
  const [{ cluster }, game, { name, peerId }] = yield* Effect.all([ClusterConfig, CurrentGame, NodeIdentity])
  const { ruleRunner } = yield* Supervision
  const [links, detector, known] = yield* Effect.all([PeerLinks, FailureDetector, KnownRegistry])
  const { otherProtocols } = yield* PeerLinks
  const startedMs = yield* Clock.currentTimeMillis
  const status = Effect.gen(function*() {
    const now = yield* own
    const { counters, isDrained, isServing, notReady, role, waitsFor } = now
    const rooms = now.rooms()
    const { inputsInvalid = 0, ...counted } = counters
    const frames = yield* links.counters
    const health = yield* detector.health
    const runners = known.now.members.map(({ group, isDraining, name, number, peerId }) => {
      const count = (as: "owner" | "standby") =>
        locksOf(known.now, group).filter((lock) => lock?.[as] === number).length
      return { peerId, name, group, isDraining, owns: count("owner"), standsBy: count("standby") }
    })
    return {
      ...hostless,
      peerId,
      name,
      cluster,
      role,
      election,
      waitsFor,
      ...(now.storage && { storage: now.storage }),
      ...(now.closedRooms && { closedRooms: now.closedRooms }),
      otherProtocols: otherProtocols(),
      game: game.name,
      tickRate: game.tickRate,
      epoch: known.now.version as Epoch,
      seq: rooms[0]?.seq ?? 0 as Seq,
      clock: rooms[0]?.clock ?? 0 as Ticks,
      uptimeMs: (yield* Clock.currentTimeMillis) - startedMs,
      peers: (yield* links.peers).map((peer) => {
        const { address, name, peerId } = peer
        const { rttMs = null, state = "up" } = health.get(peerId) ?? {}
        return { peerId, name, address, state, rttMs, behind: null, via: peer.via[0] ?? null }
      }),
      players: playersIn(game, ruleRunner, rooms),
      rooms: rooms.map((state) => roomOf(game, state, new Map())),
      counters: { ...zeros, ...frames, framesRejected: frames.framesRejected + inputsInvalid, ...counted },
      sharding: {
        isReady: notReady === null,
        ...(notReady !== null && { notReady }),
        ...(isServing !== undefined && { isServing }),
        isDrained,
        runners
      }
    } satisfies Status as Status
  })
  const rooms = yield* RoomList.make(
    Effect.map(own, ({ rooms }) => rooms().filter(({ ended }) => !ended).map((state) => summaryOf(game, state))),
    answer
  )
  return { status, rooms, notReady: Effect.map(own, ({ notReady }) => notReady) }
})
