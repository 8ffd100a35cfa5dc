/** Runners and gateways. Their storage is a database, or a Raft log whose voters are the first three runners. */
import { Effect, Layer } from "effect"
import * as ClusterStorageRaft from "../../../src/layers/cluster/ClusterStorageRaft.ts"
import * as RaftStorageMemory from "../../../src/layers/consensus/raft/RaftStorageMemory.ts"
import * as VirtualCluster from "../../../src/layers/node/virtual/VirtualCluster.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"
import { VirtualDatabase } from "../../../src/tools/simulation/sharded/VirtualDatabase.ts"
import type { Mode } from "../modes.ts"
import { type Driver, isGateway } from "./Driver.ts"
import { type Processes, settingsOf } from "./Processes.ts"

/** A runner's id comes from its address, so it outlives the disk. */
interface Machine {
  readonly peerId: PeerId
  disk: RaftStorageMemory.Disk
  starts: number
}

const emptyDisk = (): RaftStorageMemory.Disk => new RaftStorageMemory.Disk({ sync: Effect.sleep(1) })

export const runners = (processes: Processes, mode: Mode): Driver => {
  const { cuts, endpoints, freeze, isUp, join, lan, service, world } = processes
  const machines = new Map<string, Machine>()
  const machineOf = (node: string): Machine =>
    machines.get(node)
      ?? machines.set(node, { peerId: peerIdOf(machines.size), disk: emptyDisk(), starts: 0 }).get(node)!
  const voters = ["A", "B", "C"].map((node) => machineOf(node).peerId)

  const database = new VirtualDatabase(world.time, () => 1)
  const applyCuts = (): void => {
    database.cuts.clear()
    for (const [node, { peerId }] of machines) if (cuts.separate(node, "database")) database.cuts.add([peerId])
  }
  cuts.listeners.add(applyCuts)
  const storageOf = ({ disk, peerId }: Machine): VirtualCluster.Storage =>
    mode.storage === "database"
      ? database.layer(peerId)
      : Layer.provide(ClusterStorageRaft.voterLayer(voters, { tickMs: 60 }), RaftStorageMemory.layerOf(disk))

  return {
    founders: ["A", "B", "C", "gateway 1", "gateway 2"],
    isUp,
    join,
    service,
    freeze,
    servers: {
      lan,
      endpoints,
      listening: processes.listening,
      operate: processes.operate,
      peerIdOf: (node) => machineOf(node).peerId
    },
    backend: processes.backend,
    start: (node, release) => {
      const [{ game, undoVersion }, settings] = [release, settingsOf(release)]
      const machine = machineOf(node)
      const options = { peerId: machine.peerId, name: node, incarnation: ++machine.starts, game, settings, undoVersion }
      const layerOf = () =>
        isGateway(node)
          ? VirtualCluster.gatewayLayer(lan, options)
          : VirtualCluster.runnerLayer(lan, storageOf(machine), { ...options, journalSync: release.journalSync })
      applyCuts()
      return processes.start(node, { ...release, peerId: machine.peerId, servesClients: isGateway(node), layerOf })
    },
    end: async (node, how) => {
      if (how === "stop") await processes.shutDown(node)
      if (!isUp(node)) return
      processes.kill(node)
      const { disk } = machineOf(node)
      disk.crash(how === "power cut" ? 0 : disk.waiting)
    },
    wipe: (node) => void (machineOf(node).disk = emptyDisk()),
    holders: async (room) =>
      (await processes.statuses()).filter(({ name, rooms }) =>
        !isGateway(name) && rooms.some((one) => one.room === room)
      )
        .map(({ name }) => ({ node: name, isHost: true })),
    isSettled: async () => {
      const all = await processes.statuses()
      const count = all.filter(({ name }) => !isGateway(name)).length
      return all.every(({ sharding }) => sharding!.isReady && sharding!.runners.length === count)
    }
  }
}
