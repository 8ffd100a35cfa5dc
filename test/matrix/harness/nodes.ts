/** The nodes of `hostless play` and `hostless serve`. */
import { Effect, Layer } from "effect"
import * as GameClientReplay from "../../../src/layers/clients/GameClientReplay.ts"
import * as NodeIdentityFixed from "../../../src/layers/network/identity/NodeIdentityFixed.ts"
import type { VirtualLan } from "../../../src/layers/node/virtual/VirtualLan.ts"
import * as VirtualNode from "../../../src/layers/node/virtual/VirtualNode.ts"
import { forPlayers } from "../../../src/layers/peer/engine/EngineCommitted.ts"
import * as Shutdown from "../../../src/layers/peer/engine/Shutdown.ts"
import { MemoryDisk } from "../../../src/layers/peer/journal/JournalMemory.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import { PeerLinks } from "../../../src/services/PeerLinks.ts"
import * as DiskHealth from "../../../src/services/storage/DiskHealth.ts"
import { JournalError } from "../../../src/services/storage/Journal.ts"
import { SimulatedDisk } from "../../../src/tools/simulation/SimulatedDisk.ts"
import type { Thread } from "../../layers/tab/evenings/World.ts"
import type { Mode } from "../modes.ts"
import { brokerIn } from "./broker.ts"
import type { Archive, Driver, Release } from "./Driver.ts"
import { type Processes, settingsOf } from "./Processes.ts"

interface DataDirectory {
  readonly rank: number
  readonly disk: SimulatedDisk
  readonly archive: Archive
}

const emptyArchive = (): Archive => {
  const full = new JournalError({ reason: "disk", detail: "the disk is full" })
  const sync = Effect.suspend(() => archive.syncMs === null ? Effect.fail(full) : Effect.sleep(archive.syncMs))
  const archive: Archive = { disk: new MemoryDisk({ write: Effect.sleep(1), sync }), syncMs: 3 }
  return archive
}

/** The virtual LAN has no addresses to dial, so a listed node counts as found once it has linked. */
const listing = (lan: VirtualLan, node: string, self: PeerId, peers: ReadonlyArray<string>): VirtualLan => {
  const links = Effect.gen(function*() {
    const [own, found] = [yield* PeerLinks, new Map([[node, self]])]
    yield* own.watch((change) =>
      Effect.sync(() => change._tag === "up" && found.set(change.peer.name, change.peer.peerId))
    )
    return { ...own, listed: () => peers.map((given) => ({ given, address: given, peerId: found.get(given) ?? null })) }
  })
  return peers.length === 0 ? lan : { ...lan, links: Layer.provide(Layer.scoped(PeerLinks, links), lan.links) }
}

export const nodes = (processes: Processes, mode: Mode): Driver => {
  const { cuts, endpoints, freeze, isUp, join, lan, service, world } = processes
  const throughBroker = brokerIn(world, cuts)
  const directories = new Map<string, DataDirectory>()
  let ranks = 0

  /** An empty directory gives its node a new id. */
  const emptyDirectory = (rank = ranks++): DataDirectory => ({
    rank,
    disk: new SimulatedDisk(VirtualNode.peerIdOf(rank), world.chance.stream(`disk ${rank}`), "100ms"),
    archive: emptyArchive()
  })
  const directoryOf = (node: string): DataDirectory =>
    directories.get(node) ?? directories.set(node, emptyDirectory()).get(node)!

  const layerOf = (node: string, release: Release) => (thread: Thread) => {
    const [{ game, peers = [] }, settings] = [release, settingsOf(release)]
    const { archive, disk, rank } = directories.get(node)!
    const network = mode.transport === "broker"
      ? throughBroker(lan, node, thread, `10.0.0.${rank + 1}`)
      : listing(lan, node, disk.peerId, peers)
    const hasDisk = mode.storage === "disks" && !release.hasNoJournal
    const identity = hasDisk ? disk.identity(node) : NodeIdentityFixed.layer({ peerId: disk.peerId, name: node })
    const common = { game, identity, groups: disk.groups() }
    const engine: Layer.Layer<VirtualNode.Services> = game.ordering === "committed"
      ? VirtualNode.committedLayerOf(network, {
        ...common,
        log: forPlayers,
        settings: { ...settings, election: "raft", quorum: true, preempt: false }
      })
      : VirtualNode.layerOf(network, {
        ...common,
        ...hasDisk && { journal: disk.journal(), sleeping: archive.disk },
        election: mode.election,
        settings: { ...settings, quorum: mode.hasMajority }
      })
    const whole = Layer.provideMerge(Layer.merge(Shutdown.layer, GameClientReplay.layer), engine)
    return hasDisk && !release.isPlayer ? Layer.provideMerge(whole, DiskHealth.layer) : whole
  }

  return {
    founders: ["A", "B", "C"],
    isUp,
    join,
    service,
    freeze,
    servers: {
      lan,
      endpoints,
      listening: processes.listening,
      operate: processes.operate,
      peerIdOf: (node) => directoryOf(node).disk.peerId,
      archive: (node) => directoryOf(node).archive
    },
    backend: processes.backend,
    disks: (node) => [directories.get(node)!.disk["files"], directories.get(node)!.archive.disk],
    start: (node, release) => {
      if (mode.storage === "none") directories.delete(node)
      const { peerId } = directoryOf(node).disk
      return processes.start(node, { ...release, peerId, servesClients: true, layerOf: layerOf(node, release) })
    },
    end: async (node, how) => {
      if (how === "stop") await processes.shutDown(node)
      if (!isUp(node)) return
      processes.kill(node)
      const { archive, disk } = directories.get(node)!
      disk.crash(how === "power cut")
      if (how === "power cut") archive.disk.cutPower()
    },
    wipe: (node) => void directories.delete(node),
    holders: async (room) =>
      (await processes.statuses()).filter(({ rooms }) => rooms.some((one) => one.room === room))
        .map(({ name, role }) => ({ node: name, isHost: role === "host" })),
    isSettled: async () => {
      const all = await processes.statuses()
      const leader = all.find(({ role }) => role === "host")
      // On a LAN, a deploy may continue once the node with other rules holds the rooms.
      const onlyHolds = ({ rooms }: Status): boolean =>
        mode.storage === "none" && leader?.waitsFor === null && rooms.length === leader.rooms.length
      // A link that is still relayed after a cut would split the cluster again when its carrier stops.
      const isDirect = all.every(({ peers }) => peers.every(({ via }) => via === null))
      return leader !== undefined && isDirect &&
        all.every(({ epoch, host, peerId, waitsFor }, at) =>
          host === leader.peerId && epoch === leader.epoch && (waitsFor === null || onlyHolds(all[at]!))
          && (leader.election.group === null || leader.election.voters.includes(peerId))
        )
    }
  }
}
