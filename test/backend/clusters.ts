/** Servers, committed nodes and runners in virtual time, with a server file, behind the public client. */
import { Context, Effect, Layer, Scope } from "effect"
import { connectIn, type ConnectOptions } from "../../src/client/connect.ts"
import type { ClientError, Endpoint } from "../../src/client/index.ts"
import { listIn, type ListOptions } from "../../src/client/listOwnRooms.ts"
import { sourceOf } from "../../src/core/admission/Source.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as ServerFile from "../../src/layers/backend/ServerFile.ts"
import * as ClusterStorageRaft from "../../src/layers/cluster/ClusterStorageRaft.ts"
import * as RaftStorageMemory from "../../src/layers/raft/RaftStorageMemory.ts"
import * as ScreensServed from "../../src/layers/screens/ScreensServed.ts"
import * as VirtualCluster from "../../src/layers/virtual/VirtualCluster.ts"
import * as VirtualLan from "../../src/layers/virtual/VirtualLan.ts"
import * as VirtualNode from "../../src/layers/virtual/VirtualNode.ts"
import { decodeBody, encodeBody } from "../../src/protocol/Frame.ts"
import type { ServerHooks } from "../../src/server/index.ts"
import { NodeStatus } from "../../src/services/NodeStatus.ts"
import { Rejections } from "../../src/services/Rejections.ts"
import { Screens } from "../../src/services/Screens.ts"
import { WebStorage } from "../evenings/Browser.ts"
import { Thread, World } from "../evenings/World.ts"

export type Shape = "servers" | "runners"

const start = async (world: World, shape: Shape, game: AnyGame, backend: Layer.Layer<never>) => {
  const promise = <A>(effect: Effect.Effect<A, unknown, Scope.Scope>, thread?: Thread) =>
    new Promise<A>((resolve, reject) => {
      const kept = Effect.flatMap(Scope.make(), (scope) => Scope.extend(effect, scope))
      world.fork(Effect.match(kept, { onSuccess: resolve, onFailure: reject }), "", thread)
    })
  const lan = await promise(VirtualLan.make({ latencyMs: 2 }))
  const settings = { beatEveryMs: 150, suspectAfterMs: 450, stallMs: 600 }
  const serving = (layer: Layer.Layer<never, unknown>) =>
    Layer.provideMerge(ScreensServed.layer, Layer.provideMerge(layer, Rejections.layer)) as Layer.Layer<never, unknown>
  const machine = async (rank: number, layer: Layer.Layer<never, unknown>) => {
    const [peerId, thread] = [VirtualNode.peerIdOf(rank), new Thread(world)]
    const built = Layer.build(Layer.provide(layer, backend))
    // Inside a span, as in a program that is traced, Effect wraps each error in a proxy.
    const services = await promise(Effect.withSpan(built, "main"), thread)
    const kill = () => {
      thread.process.crash()
      lan.network.crash(peerId)
    }
    const status = () => promise(Context.unsafeGet(services, NodeStatus).status, thread)
    return {
      rank,
      peerId,
      services,
      kill,
      freeze: () => thread.freeze(false),
      status,
      isAlive: () => thread.process.isRunning
    }
  }
  const disks = [1, 2, 3].map(() => new RaftStorageMemory.Disk())
  let incarnation = 0
  const host = (rank: number) => {
    const peerId = VirtualNode.peerIdOf(rank)
    if (shape === "servers") {
      const options = {
        peerId,
        game,
        election: "raft",
        settings: { ...settings, quorum: true, election: "raft" }
      } as const
      return machine(rank, serving(VirtualNode.layer(lan, options)))
    }
    const storage = Layer.provide(
      ClusterStorageRaft.voterLayer([1, 2, 3].map(VirtualNode.peerIdOf), { tickMs: 60 }),
      RaftStorageMemory.layerOf(disks[rank - 1]!)
    )
    return machine(
      rank,
      VirtualCluster.runnerLayer(lan, storage, { peerId, game, settings, incarnation: ++incarnation })
    )
  }
  const gateway = (rank: number) =>
    machine(rank, serving(VirtualCluster.gatewayLayer(lan, { peerId: VirtualNode.peerIdOf(rank), game, settings })))
  const hosts = await Promise.all([1, 2, 3].map(host))
  const doors = shape === "servers" ? hosts : await Promise.all([8, 9].map(gateway))
  await world.sleep(shape === "servers" ? 4_000 : 7_000)

  const endpointOf = ({ isAlive, peerId, services }: typeof doors[number], address: string): Endpoint => ({
    address: peerId,
    probe: async () => isAlive() ? "open" : null,
    open: (events) => {
      const carry = (deliver: () => void) => void world.after(1, () => isAlive() && deliver())
      if (!isAlive()) return { send: () => {}, close: () => {} }
      carry(events.opened)
      const screen = Context.unsafeGet(services, Screens).attach({
        isOpen: () => true,
        bufferedBytes: () => 0,
        send: (body) => ((copy) => carry(() => events.message(copy)))(body.slice()),
        sendNewest: null,
        ask: () => carry(() => screen.heard()),
        end: () => carry(() => events.closed(false))
      }, sourceOf(address))
      return { send: (body) => carry(() => screen.receive(body)), close: () => carry(screen.gone) }
    }
  })
  let clients = 0
  return {
    hosts,
    doors,
    /** Clients take the doors in turn, unless `door` names one. */
    join: (
      { address = "127.0.0.1", door = clients++, ...options }: Partial<ConnectOptions> & {
        door?: number
        address?: string
      } = {}
    ) => {
      const all = doors.map((one) => endpointOf(one, address))
      const transport = { endpoints: async () => [all[door % all.length]!, ...all] }
      const given = { game, transport, storage: new WebStorage(), ...options }
      return connectIn(given, null, new Thread(world).clock)
    },
    list: (options: Partial<ListOptions> = {}) => {
      const transport = { endpoints: async () => doors.map((one) => endpointOf(one, "127.0.0.1")) }
      return listIn({ game, transport, ...options }, new Thread(world).clock)
    },
    /** A hand-written client. */
    raw: () => {
      const heard: Array<{ _tag: string; reason?: string; result?: { reason: string } }> = []
      let isClosed = false
      const events = {
        opened() {},
        closed: () => void (isClosed = true),
        message: (body: Uint8Array) => void heard.push(decodeBody(body) as never)
      }
      const socket = endpointOf(doors[0]!, "127.0.0.1").open(events)
      return { heard, isClosed: () => isClosed, send: (message: object) => socket.send(encodeBody(message, "msgpack")) }
    },
    hostOf: async (room: string) => {
      for (const one of hosts.filter(({ isAlive }) => isAlive())) {
        const { role, rooms } = await one.status()
        if (role === "host" && rooms.some((open) => open.room === room)) return one
      }
      throw new Error(`nobody hosts ${room}`)
    },
    restartAll: async () => {
      for (const one of hosts) one.kill()
      hosts.splice(0, 3, ...await Promise.all([1, 2, 3].map(host)))
    }
  }
}

export type Cluster = Awaited<ReturnType<typeof start>>

/** `hooks` gets the world, for its clock. `logs` receives the nodes' log lines. */
export const story = (
  shape: Shape,
  game: AnyGame,
  hooks: ((world: World) => ServerHooks | Layer.Layer<never>) | null,
  tell: (cluster: Cluster, world: World, logs: ReadonlyArray<string>) => Promise<void>
) => {
  const logs: Array<string> = []
  const world = new World(1, (line) => logs.push(line))
  return world.run(async () => {
    const given = hooks?.(world) ?? Layer.empty
    const cluster = await start(world, shape, game, Layer.LayerTypeId in given ? given : ServerFile.layer(given))
    const late = world.sleep(200_000).then(() => Promise.reject(new Error(`timed out\n${logs.slice(-20).join("\n")}`)))
    await Promise.race([tell(cluster, world, logs), late])
  })
}

export const failureOf = (promise: Promise<unknown>) =>
  promise.then(() => "no failure", ({ message, reason }: ClientError) => `${reason}: ${message}`)
