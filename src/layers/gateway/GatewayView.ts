/**
 * The cluster view that a gateway sends to its clients: the rooms of all runners of its game version, and the other
 * gateways.
 */
import { Effect, Struct } from "effect"
import { locksOf, memberOf } from "../../core/standby/Registry.ts"
import type { Epoch, PeerId } from "../../protocol/Ids.ts"
import { membersMax } from "../../protocol/Reign.ts"
import type { NodeView, RoomSummary } from "../../protocol/Session.ts"
import type { ShardMessageOf } from "../../protocol/Shards.ts"
import { ClientPort } from "../../services/ClientPort.ts"
import { FailureDetector } from "../../services/FailureDetector.ts"
import type { ClusterView } from "../../services/GameClient.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { SharedPage } from "../../services/SharedPage.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import * as Ring from "../cluster/Ring.ts"

/** Maximum rooms listed in addition to those in use here. Unlisted rooms can still be joined by URL. */
const listedMax = 256

export const make = Effect.fnUntraced(function*(group: string, attached: () => ReadonlyArray<RoomSummary>) {
  const [known, detector, self, page, clientPort] = yield* Effect.all([
    KnownRegistry,
    FailureDetector,
    NodeIdentity,
    SharedPage,
    ClientPort
  ])
  const lobbies = new Map<PeerId, ShardMessageOf<"lobby">>()
  /** Includes runners that have left. */
  const names = new Map<PeerId, string>()
  known.watch(({ members }) => {
    if (names.size > 4 * membersMax) names.clear()
    for (const { name, peerId } of members) names.set(peerId, name)
  })

  const placed = (summary: RoomSummary): RoomSummary => {
    const owner = memberOf(known.now, locksOf(known.now, group)[Ring.shardOf(group, summary.room)]?.owner ?? 0)
    return owner === undefined ? summary : { ...summary, host: owner.peerId }
  }

  const current = Effect.map(detector.health, (health): ClusterView => {
    const members = Ring.membersOf(known.now, group)
    for (const from of lobbies.keys()) if (!members.some(({ peerId }) => peerId === from)) lobbies.delete(from)
    const told = [...lobbies.values()]
    const listed = told.flatMap(({ rooms }) => rooms).sort((a, b) =>
      Number(a.players >= a.seatsMax) - Number(b.players >= b.seatsMax)
    )
    const rooms = new Map(
      [...listed.slice(0, listedMax), ...attached()].map((summary) => [summary.room, placed(summary)])
    )
    const own = { peerId: self.peerId, name: self.name, address: "", clientPort, page }
    const gateways = [
      ...new Map([own, ...told.flatMap((one) => one.gateways)].map((one) => [one.peerId, one])).values()
    ]
    const runners = members.map(({ address, name, peerId }): NodeView => {
      const { rttMs = null, state = "down" } = health.get(peerId) ?? {}
      return { peerId, name, address, state, rttMs, self: false, role: "host", clientPort: null, epoch: null }
    })
    const host = runners.find(({ state }) => state === "up")
    return {
      epoch: known.now.version as Epoch,
      // Lets a client that has not joined a room see that a host is available.
      host: host === undefined ? null : Struct.pick(host, "peerId", "name", "self", "rttMs"),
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
      rooms: [...rooms.values()].sort((a, b) => a.room < b.room ? -1 : 1),
      log: null,
      pages: gateways.flatMap(({ name, page }) => page === null ? [] : [{ name, page }])
    }
  })
  return { lobbies, current, nameOf: (peer: PeerId) => names.get(peer) ?? peer.slice(0, 8) }
})
