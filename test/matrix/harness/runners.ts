/** Runners and gateways. Their storage is a virtual database. The node `server` is both, and has the storage to itself. */
import { Context, Layer } from "effect"
import * as VirtualCluster from "../../../src/layers/node/virtual/VirtualCluster.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"
import { ClusterStorage } from "../../../src/services/cluster/ClusterStorage.ts"
import { VirtualDatabase } from "../../../src/tools/simulation/sharded/VirtualDatabase.ts"
import type { Mode } from "../modes.ts"
import { type Driver, isGateway } from "./Driver.ts"
import { type Processes, settingsOf } from "./Processes.ts"

/** A runner's id comes from its address. */
interface Machine {
  readonly peerId: PeerId
  starts: number
}

const exclusive = Layer.map((services: Context.Context<ClusterStorage>) =>
  Context.make(ClusterStorage, { ...Context.get(services, ClusterStorage), isExclusive: true })
)

export const runners = (processes: Processes, { isAlone }: Mode): Driver => {
  const { cuts, endpoints, freeze, isUp, join, lan, service, world } = processes
  const machines = new Map<string, Machine>()
  const machineOf = (node: string): Machine =>
    machines.get(node)
      ?? machines.set(node, { peerId: peerIdOf(machines.size), starts: 0 }).get(node)!
  for (const node of ["A", "B", "C"]) machineOf(node)

  const database = new VirtualDatabase(world.time, () => 1)
  const applyCuts = (): void => {
    database.cuts.clear()
    for (const [node, { peerId }] of machines) if (cuts.separate(node, "database")) database.cuts.add([peerId])
  }
  cuts.listeners.add(applyCuts)

  return {
    founders: isAlone ? ["server"] : ["A", "B", "C", "gateway 1", "gateway 2"],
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
      const { journalSync } = release
      const layerOf = () =>
        node === "server"
          ? VirtualCluster.loneServerLayer(exclusive(database.layer(machine.peerId)), {
            ...options,
            journalSync,
            gatewayId: peerIdOf(100 + machine.starts)
          })
          : isGateway(node)
          ? VirtualCluster.gatewayLayer(lan, options)
          : VirtualCluster.runnerLayer(lan, database.layer(machine.peerId), { ...options, journalSync })
      applyCuts()
      return processes.start(node, {
        ...release,
        peerId: machine.peerId,
        servesClients: isGateway(node) || node === "server",
        layerOf
      })
    },
    end: async (node, how) => {
      if (how === "stop") await processes.shutDown(node)
      if (isUp(node)) processes.kill(node)
    },
    // A runner has no disk.
    wipe: () => {},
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
