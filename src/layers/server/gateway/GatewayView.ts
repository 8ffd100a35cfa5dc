/**
 * The cluster view that a gateway sends to its clients: the rooms of all runners of its game version, and the other
 * gateways.
 */
import { Effect, Struct } from "effect"
import * as RoomChanges from "../../../core/client/session/RoomChanges.ts"
import { ConditionTimer } from "../../../core/cluster/ConditionTimer.ts"
import { locksOf, memberOf } from "../../../core/cluster/Registry.ts"
import type { Epoch, PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { Member, Registry } from "../../../protocol/Registry.ts"
import { membersMax } from "../../../protocol/Reign.ts"
import type { NodeView, RoomSummary } from "../../../protocol/Session.ts"
import { isUnlisted } from "../../../protocol/Unlisted.ts"
import { ClientPort } from "../../../services/clients/ClientPort.ts"
import type { ClusterView } from "../../../services/clients/GameClient.ts"
import { SharedPage } from "../../../services/http/SharedPage.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import type { Post } from "../placement/Post.ts"
import * as Ring from "../placement/Ring.ts"
import type { RunnerReports } from "./RunnerReports.ts"

/** Maximum rooms listed in addition to those in use here. The others can still be joined by name. */
const listedMax = 256
/** A runner that has been unable to host for this long is shown as down. A takeover is faster. */
const downAfterMs = 1_900

/** A runner is named after its address unless it was given a name. Players have no use for a private address. */
export const publicName = ({ address, name, number }: Pick<Member, "address" | "name" | "number">): string =>
  name.includes(address) ? `Server ${number}` : name

/** Returns a function that repeats its last result while it gets the very same arguments. */
const memoized = <Args extends ReadonlyArray<unknown>, A>(
  compute: (...args: Args) => A
): (...args: Args) => A => {
  let last: { readonly args: Args; readonly result: A } | null = null
  return (...args) => {
    if (last === null || args.some((arg, at) => arg !== last?.args[at])) last = { args, result: compute(...args) }
    return last.result
  }
}

/** The rooms that this gateway's clients use. */
interface Used {
  readonly attached: Effect.Effect<ReadonlyArray<RoomSummary>>
  readonly stalled: () => ReadonlyArray<RoomId>
  readonly isIdle: (room: RoomId) => boolean
}

export const make = Effect.fnUntraced(
  function*(group: string, post: Post, reports: RunnerReports, { attached, isIdle, stalled }: Used) {
    const [known, detector, self, page, clientPort] = yield* Effect.all([
      KnownRegistry,
      FailureDetector,
      NodeIdentity,
      SharedPage,
      ClientPort
    ])
    const { lobbies } = reports
    /** Includes runners that have left. */
    const names = new Map<PeerId, string>()
    known.watch(({ members }) => {
      if (names.size > 4 * membersMax) names.clear()
      for (const member of members) names.set(member.peerId, publicName(member))
    })
    const problemOf = (runner: PeerId): "unreachable" | "paused" | "storage" | null =>
      post.health.get(runner) === "up" ? lobbies.get(runner)?.problem ?? null : "unreachable"
    const canHost = (runner: PeerId): boolean => problemOf(runner) === null || problemOf(runner) === "storage"
    const isSuccessor = (runner: PeerId): boolean =>
      post.health.get(runner) === "up" && lobbies.get(runner)?.awaitsHandover === true
    /** Whether this gateway reaches only runners that wait for the old ones to stop. */
    const awaitsHandover = (): boolean =>
      [...lobbies.keys()].some(isSuccessor) && !Ring.membersOf(known.now, group).some(({ peerId }) => canHost(peerId))
    const down = new ConditionTimer<PeerId | "all">(downAfterMs)

    const ownerOf = (room: RoomId): PeerId | undefined =>
      memberOf(known.now, locksOf(known.now, group)[Ring.shardOf(group, room)]?.owner ?? 0)?.peerId
    let placed = { registry: known.now, summaries: new WeakMap<RoomSummary, RoomSummary>() }
    /** Gives the same object for the same summary, so that the later steps see what has not changed. */
    const withHost = (summary: RoomSummary): RoomSummary => {
      if (placed.registry !== known.now) placed = { registry: known.now, summaries: new WeakMap() }
      if (!placed.summaries.has(summary)) {
        const host = ownerOf(summary.room)
        placed.summaries.set(summary, host === undefined ? summary : { ...summary, host })
      }
      return placed.summaries.get(summary)!
    }
    const roomsOf = memoized((_: Registry, reported: ReadonlyArray<RoomSummary>, used: ReadonlyArray<RoomSummary>) => {
      const listed = reported.filter(({ room }) => !isUnlisted(room))
      const others = new Map(RoomChanges.shortened(listed, listedMax).map((summary) => [summary.room, summary]))
      for (const { room } of used) others.delete(room)
      const rooms = [...used, ...others.values()].sort((a, b) => a.room < b.room ? -1 : 1).map(withHost)
      return { rooms, isCut: listed.length > listedMax && RoomChanges.omitsListed(rooms, listed) }
    })

    // A failing storage stops only some rooms: those that have to open, and those that wait for the journal.
    const blocked = new ConditionTimer<RoomId>(downAfterMs)
    const unavailable = (): ReadonlyArray<RoomId> => {
      const isWell = locksOf(known.now, group).every((lock) => {
        const owner = memberOf(known.now, lock?.owner ?? 0)
        return owner !== undefined && problemOf(owner.peerId) === null
      })
      const rooms = isWell ? [] : stalled().filter((room) => {
        const owner = ownerOf(room)
        return owner === undefined || (problemOf(owner) === "storage" ? !isIdle(room) : problemOf(owner) !== null)
      })
      blocked.look(rooms, post.nowMs())
      return rooms.filter((room) => blocked.has(room))
    }

    const current = Effect.zipWith(detector.health, attached, (health, used): ClusterView => {
      const members = Ring.membersOf(known.now, group)
      for (const from of lobbies.keys()) {
        if (!isSuccessor(from) && !members.some(({ peerId }) => peerId === from)) reports.forget(from)
      }
      const told = [...lobbies.values()]
      const own = { peerId: self.peerId, name: self.name, address: "", clientPort, page }
      const gateways = [
        ...new Map([own, ...told.flatMap((one) => one.gateways)].map((one) => [one.peerId, one])).values()
      ]
      const failing = members.map(({ peerId }) => peerId).filter((runner) => !canHost(runner))
      down.look(failing.length === members.length ? [...failing, "all"] : failing, post.nowMs())
      const runners = members.map((member): NodeView => {
        const { peerId } = member
        const name = publicName(member)
        const state = canHost(peerId) ? "up" : down.has(peerId) ? "down" : "suspect"
        const rttMs = health.get(peerId)?.rttMs ?? null
        return { peerId, name, address: "", state, rttMs, self: false, role: "host", clientPort: null, epoch: null }
      })
      const isHolding = awaitsHandover()
      const unavailableRooms = isHolding ? [] : unavailable()
      const isStorageFailing = [...lobbies].some(([from, one]) =>
        one.isStorageFailing && post.health.get(from) === "up"
      )
      const host = runners.find(({ state }) => state === "up")
      const { isCut, rooms } = roomsOf(known.now, reports.rooms(), used)
      return {
        epoch: known.now.version as Epoch,
        // Lets a client that has not joined a room see that a host is available.
        host: host === undefined ? null : Struct.pick(host, "peerId", "name", "self", "rttMs"),
        ...(known.now.foundedMs > 0 && { foundedMs: known.now.foundedMs }),
        servers: down.has("all") && !isHolding ? "unavailable" : "available",
        ...(isHolding && known.now.members.length > 0 && { updating: known.now.members.map(publicName) }),
        ...(unavailableRooms.length > 0 && { unavailableRooms }),
        ...(isStorageFailing && { isStorageFailing }),
        nodes: [
          ...runners,
          ...gateways.map(({ page: _, ...one }): NodeView => ({
            ...one,
            self: one.peerId === self.peerId,
            role: "peer",
            state: "up",
            rttMs: null,
            epoch: null
          }))
        ],
        rooms,
        ...((isCut || told.some(({ hasMoreRooms }) => hasMoreRooms)) && { hasMoreRooms: true as const }),
        log: null,
        pages: gateways.flatMap(({ name, page }) => page === null ? [] : [{ name, page }])
      }
    })
    return { awaitsHandover, current, problemOf, nameOf: (peer: PeerId) => names.get(peer) ?? peer.slice(0, 8) }
  }
)
