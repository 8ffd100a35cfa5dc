/** Every way to run a game, in virtual time, behind one interface and the public client. */
import { Context, Effect, Exit, Layer, Scope } from "effect"
import { connectIn, type ConnectOptions } from "../../src/client/connect.ts"
import type { HostOptions, Room } from "../../src/client/index.ts"
import type { AnyGame } from "../../src/games/index.ts"
import * as ServerFile from "../../src/layers/backend/ServerFile.ts"
import * as GameClientReplay from "../../src/layers/clients/GameClientReplay.ts"
import * as ClusterStorageRaft from "../../src/layers/cluster/ClusterStorageRaft.ts"
import * as Shutdown from "../../src/layers/engine/Shutdown.ts"
import { MemoryDisk } from "../../src/layers/journal/JournalMemory.ts"
import * as RaftStorageMemory from "../../src/layers/raft/RaftStorageMemory.ts"
import * as ScreensServed from "../../src/layers/screens/ScreensServed.ts"
import * as VirtualCluster from "../../src/layers/virtual/VirtualCluster.ts"
import * as VirtualLan from "../../src/layers/virtual/VirtualLan.ts"
import * as VirtualNode from "../../src/layers/virtual/VirtualNode.ts"
import type { ServerHooks } from "../../src/server/index.ts"
import { Drain } from "../../src/services/Drain.ts"
import { NodeStatus } from "../../src/services/NodeStatus.ts"
import { Rejections } from "../../src/services/Rejections.ts"
import { SimulatedDisk } from "../../src/simulation/SimulatedDisk.ts"
import { Substitutes } from "../../src/simulation/Substitutes.ts"
import { endpointsOf, promise } from "../client/clients.ts"
import { Browser, WebStorage } from "../evenings/Browser.ts"
import { internetIn, Tab } from "../evenings/Tab.ts"
import { Thread, World } from "../evenings/World.ts"
import { brokerIn } from "./broker.ts"

export type Way = "LAN" | "servers" | "broker" | "runners" | "tabs"

export const roomName = "table"

export interface Running {
  /** A player who joins again has the same browser, as after a reload. */
  readonly join: (name: string, options?: Partial<ConnectOptions & HostOptions>) => Promise<Room>
  /** Closes the player's page. */
  readonly close: (name: string) => void
  /** Kills the room's host, which is no player's own tab. */
  readonly killHost: () => Promise<void>
  /** Deploys another version, maybe with another server file. The players' pages are closed afterwards. */
  readonly update: (next: AnyGame, hooks?: ServerHooks) => Promise<void>
  /** Whether any process holds the room in memory. */
  readonly isAwake: () => Promise<boolean>
  /** The services of the node that clients try first. */
  readonly service: <I, S>(tag: Context.Tag<I, S>) => S
}

const settings = { beatEveryMs: 150, suspectAfterMs: 450, stallMs: 600 }

/** Processes with a server file, and clients that try every process that serves them. */
const processes = async (world: World, hooks: () => ServerHooks | null) => {
  const lan = await promise(world, VirtualLan.make({ latencyMs: 2 }))
  const all: Array<Awaited<ReturnType<typeof start>>> = []
  const start = async (
    rank: number,
    serves: boolean,
    layerOf: (thread: Thread) => Layer.Layer<never, unknown, unknown>
  ) => {
    const [peerId, thread, scope] = [VirtualNode.peerIdOf(rank), new Thread(world), Effect.runSync(Scope.make())]
    const inner = layerOf(thread)
    const node = serves ? Layer.provideMerge(ScreensServed.layer, Layer.provideMerge(inner, Rejections.layer)) : inner
    const layer = Layer.provide(node, hooks() === null ? Layer.empty : ServerFile.layer(hooks()!)) as Layer.Layer<never>
    const services = await promise(world, Layer.buildWithScope(layer, scope), thread)
    const kill = () => {
      thread.process.crash()
      lan.network.crash(peerId)
    }
    const stop = () => promise(world, Scope.close(scope, Exit.void), thread).then(kill)
    const status = () => promise(world, Context.unsafeGet(services, NodeStatus).status, thread)
    return { rank, peerId, thread, services, serves, kill, stop, status }
  }
  const live = () => all.filter(({ thread }) => thread.process.isRunning)
  const doors = () => live().filter(({ serves }) => serves)
  const holders = async (among: typeof all, isHost = false) => {
    const statuses = await Promise.all(among.map(({ status }) => status()))
    return among.filter((_, at) =>
      statuses[at]!.rooms.some(({ room }) => room === roomName) && (!isHost || statuses[at]!.role === "host")
    )
  }
  const pages = new Map<string, { storage: WebStorage; room?: Room }>()
  const clients = (game: () => AnyGame): Pick<Running, "close" | "join" | "service"> => ({
    join: async (name, options) => {
      const page = pages.get(name) ?? pages.set(name, { storage: new WebStorage() }).get(name)!
      const transport = { endpoints: async () => endpointsOf(world, doors()) }
      const given = { game: game(), name, room: roomName, token: name, storage: page.storage, transport, ...options }
      return page.room = await connectIn(given, null, new Thread(world).clock)
    },
    close: (name) => pages.get(name)!.room!.close(),
    service: (tag) => Context.unsafeGet(doors()[0]!.services, tag)
  })
  return {
    lan,
    live,
    holders,
    clients,
    start: async (...args: Parameters<typeof start>) => all[all.push(await start(...args)) - 1]!,
    closePages: () => pages.forEach(({ room }) => room?.close())
  }
}

/** Three nodes with data directories. Servers use Raft, and the others the default election. */
const nodes = async (world: World, way: Way, first: AnyGame, hooks: ServerHooks | null): Promise<Running> => {
  const { clients, closePages, holders, lan, live, start } = await processes(world, () => hooks)
  const throughBroker = brokerIn(world)
  let game = first
  const disks = [0, 1, 2].map((rank) => ({
    disk: new SimulatedDisk(VirtualNode.peerIdOf(rank), world.chance.stream(`disk ${rank}`), "100ms"),
    sleeping: new MemoryDisk()
  }))
  const launch = (rank: number) =>
    start(rank, true, (thread) => {
      const { disk, sleeping } = disks[rank]!
      const network = way === "broker" ? throughBroker(lan, thread, `10.0.0.${rank + 1}`) : lan
      const common = { game, settings, identity: disk.identity(`node-${rank}`), groups: disk.groups() }
      const election = way === "servers" ? "raft" : "bully"
      const node: Layer.Layer<VirtualNode.Services> = game.ordering === "committed"
        ? VirtualNode.committedLayerOf(network, common)
        : VirtualNode.layerOf(network, { ...common, election, journal: disk.journal(), sleeping })
      return Layer.provideMerge(Layer.merge(Shutdown.layer, GameClientReplay.layer), node)
    })
  await Promise.all([0, 1, 2].map(launch))
  const settle = async () => {
    await world.sleep(4_000)
    const hosts = await Promise.all(live().map(async ({ status }) => (await status()).host))
    if (hosts[0] === null || new Set(hosts).size > 1) throw new Error("The nodes do not follow one host.")
  }
  await settle()
  return {
    ...clients(() => game),
    killHost: async () => (await holders(live(), true))[0]!.kill(),
    update: async (next, nextHooks) => {
      game = next
      hooks = nextHooks ?? hooks
      for (const { rank, stop } of live()) {
        await stop()
        await launch(rank)
        await world.sleep(1_000)
      }
      await settle()
      closePages()
    },
    isAwake: async () => (await holders(live())).length > 0
  }
}

/** Two runners and a gateway for each version. The storage's only voter is drained, so it owns no room. */
const runners = async (world: World, first: AnyGame, hooks: ServerHooks | null): Promise<Running> => {
  const { clients, closePages, holders, lan, live, start } = await processes(world, () => hooks)
  const voters = [VirtualNode.peerIdOf(0)]
  let [game, ranks] = [first, 0]
  const optionsOf = (rank: number) => ({ peerId: VirtualNode.peerIdOf(rank), game, settings })
  const runner = (storage: VirtualCluster.Storage, rank = ranks++) =>
    start(rank, false, () => VirtualCluster.runnerLayer(lan, storage, optionsOf(rank)))
  const deploy = async () => {
    for (const _ of [1, 2]) await runner(ClusterStorageRaft.clientLayer(voters))
    const rank = ranks++
    await start(rank, true, () => VirtualCluster.gatewayLayer(lan, optionsOf(rank)))
    await world.sleep(5_000)
  }
  const voter = await runner(
    Layer.provide(ClusterStorageRaft.voterLayer(voters, { tickMs: 60 }), RaftStorageMemory.layer)
  )
  await promise(world, Context.unsafeGet(voter.services, Drain).begin, voter.thread)
  await deploy()
  const owners = () => holders(live().filter(({ serves }) => !serves))
  return {
    ...clients(() => game),
    killHost: async () => (await owners())[0]!.kill(),
    update: async (next, nextHooks) => {
      const old = live().filter((one) => one !== voter)
      game = next
      hooks = nextHooks ?? hooks
      await deploy()
      await Promise.all(old.filter(({ serves }) => !serves).map(({ stop }) => stop()))
      await world.sleep(2_000)
      for (const { serves, kill } of old) if (serves) kill()
      closePages()
    },
    isAwake: async () => (await owners()).length > 0
  }
}

/** A spectator founds the game and hosts it, so that the players outlive the host. */
const tabs = async (world: World, first: AnyGame): Promise<Running> => {
  const internet = await internetIn(world)
  const pages = new Map<string, { tab: Tab; room?: Room }>()
  let game = first
  const join: Running["join"] = async (name, options) => {
    const before = pages.get(name)?.tab
    const url = before?.url ?? pages.get("Founder")?.tab.url
    const tab = new Tab(world, internet, before?.browser ?? new Browser(name), name, url, before?.session)
    const page: { tab: Tab; room?: Room } = { tab }
    pages.set(name, page)
    return page.room = await tab.host({ game, name, room: roomName, ...options })
  }
  const open = () => [...pages.values()].filter(({ tab }) => tab.isOpen)
  await join("Founder", { spectate: true })
  return {
    join,
    close: (name) => pages.get(name)!.tab.close(),
    killHost: async () => {
      await world.sleep(3_000)
      const { room, tab } = pages.get("Founder")!
      if (room!.connection.host !== room!.connection.node) throw new Error("The founder is not the host.")
      tab.close("crash")
    },
    update: async (next) => {
      game = next
      for (const { tab } of open()) tab.close()
      void join("Founder", { spectate: true })
    },
    isAwake: async () => open().length > 0,
    service: () => {
      throw new Error("A tab's node is in a Worker.")
    }
  }
}

/** Runs the story, and fails with the last log lines if it takes ten minutes or a node stops. */
export const story = (
  way: Way,
  game: AnyGame,
  hooks: ServerHooks | null,
  tell: (running: Running, world: World, logs: ReadonlyArray<string>) => Promise<void>
): Promise<void> => {
  const logs: Array<string> = []
  const world = new World(1, (line) => logs.push(line))
  const play = async () => {
    const running = way === "tabs"
      ? tabs(world, game)
      : way === "runners"
      ? runners(world, game, hooks)
      : nodes(world, way, game, hooks)
    await tell(await running, world, logs)
    if (logs.some((line) => line.includes("Node stopped"))) throw new Error("A node has stopped.")
  }
  const late = () => world.sleep(600_000).then(() => Promise.reject(new Error("The story has timed out.")))
  // A broker's sockets batch their writes with `setImmediate`.
  const substitutes = new Substitutes()
  substitutes.put(globalThis, "setImmediate", (run: () => void) => world.after(0, run))
  return world.run(() => Promise.race([play(), late()])).finally(() => substitutes.restore()).catch((error: Error) => {
    throw new Error(`${error.message}\n${logs.slice(-25).join("\n")}`, { cause: error })
  })
}
