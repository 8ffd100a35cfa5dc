/** `connect`, `host` and `GameClientRemote` behind one interface, each with three nodes in virtual time. */
import { Context, Effect, Exit, Layer, Scope, Stream } from "effect"
import { connectIn } from "../../src/client/connect.ts"
import type { ClientError, Endpoint, Room } from "../../src/client/index.ts"
import { sourceOf } from "../../src/core/admission/Source.ts"
import type { PositionStore } from "../../src/core/screen/Positions.ts"
import type { AnyGame } from "../../src/games/index.ts"
import * as NodeIdentityFixed from "../../src/layers/identity/NodeIdentityFixed.ts"
import * as VirtualClients from "../../src/layers/virtual/VirtualClients.ts"
import * as VirtualLan from "../../src/layers/virtual/VirtualLan.ts"
import * as VirtualNode from "../../src/layers/virtual/VirtualNode.ts"
import { mainRoom, type SeatToken } from "../../src/protocol/Ids.ts"
import type { StoredPosition } from "../../src/protocol/StoredPosition.ts"
import { ClusterConfig } from "../../src/services/ClusterConfig.ts"
import { Election } from "../../src/services/Election.ts"
import { GameClient } from "../../src/services/GameClient.ts"
import { Screens } from "../../src/services/Screens.ts"
import { notebook, type Notes } from "../actions/notebook.ts"
import { Browser, WebStorage } from "../evenings/Browser.ts"
import { internetIn, Tab } from "../evenings/Tab.ts"
import { Thread, type World } from "../evenings/World.ts"

export const game = notebook("tick")

export interface Player {
  readonly seat: () => number | null
  readonly view: () => Notes
  /** Resolves to null, or to the reason why the action failed. */
  readonly send: (note: number) => Promise<string | null>
  readonly heard: { hostChanges: number; rollbacks: number }
  readonly close: () => void
}

export interface Cluster {
  /** Player N plays at node N modulo 3, and has the same storage each time. Rejects with the reason of a refusal. */
  readonly join: (n: number) => Promise<Player>
  /** Returns the number of the node. */
  readonly killHost: () => number
  /** Separates node 0 from the others, or heals the network. */
  readonly split: (isSplit: boolean) => void
}

const playerOf = async (joining: Promise<Room<typeof game>>, close?: () => void): Promise<Player> => {
  const room = await joining.catch(({ reason }: ClientError) => Promise.reject(reason))
  const heard = { hostChanges: 0, rollbacks: 0 }
  room.onHostChange(() => heard.hostChanges++)
  room.onRollback(() => heard.rollbacks++)
  return {
    seat: () => room.seat,
    view: () => room.view,
    send: (note) => room.send({ note }).then(() => null, ({ reason }: ClientError) => reason),
    heard,
    close: close ?? room.close
  }
}

const inTabs = async (world: World): Promise<Cluster> => {
  const internet = await internetIn(world)
  const players: Array<{ tab: Tab; room?: Room<typeof game> }> = []
  return {
    join: (n) => {
      const before = players[n]?.tab
      const tab = new Tab(
        world,
        internet,
        before?.browser ?? new Browser(""),
        `P${n}`,
        players[0]?.tab.url,
        before?.session
      )
      players[n] = { tab }
      return playerOf(tab.host({ game, name: `P${n}` }).then((room) => players[n]!.room = room), () => tab.close())
    },
    killHost: () => {
      const n = players.findIndex(({ room, tab }) => tab.isOpen && room!.connection.host === room!.connection.node)
      players[n]!.tab.close("crash")
      return n
    },
    split: (isSplit) => {
      const { homes } = players[0]!.tab
      internet.reach = (a, b) => isSplit && homes.includes(a) !== homes.includes(b) ? null : "direct"
    }
  }
}

export const promise = <A, E>(world: World, effect: Effect.Effect<A, E, Scope.Scope>, thread?: Thread) =>
  new Promise<A>((resolve, reject) => {
    const kept = Effect.flatMap(Scope.make(), (scope) => Scope.extend(effect, scope))
    world.fork(Effect.match(kept, { onSuccess: resolve, onFailure: reject }), "", thread)
  })

export const startServers = async (world: World, played: AnyGame = game) => {
  const lan = await promise(world, VirtualLan.make({ latencyMs: 2 }))
  const nodes = await Promise.all([1, 2, 3].map(async (rank) => {
    const [peerId, thread] = [VirtualNode.peerIdOf(rank), new Thread(world)]
    const identity = NodeIdentityFixed.layer({ peerId })
    const layer = VirtualNode.serverLayerOf(lan, { identity, game: played, settings: { quorum: false } })
    return { peerId, thread, services: await promise(world, Layer.build(layer), thread) as Context.Context<never> }
  }))
  await world.sleep(3_000)
  const killHost = () => {
    const n = nodes.findIndex(({ services, thread }) =>
      thread.process.isRunning && Context.unsafeGet(services, Election).now().role === "host"
    )
    nodes[n]!.thread.process.crash()
    lan.network.crash(nodes[n]!.peerId)
    return n
  }
  const split = (isSplit: boolean) => {
    for (const { peerId } of nodes.slice(1)) world.fork((isSplit ? lan.cut : lan.heal)(nodes[0]!.peerId, peerId))
  }
  return { lan, nodes, killHost, split }
}

export const endpointsOf = (world: World, nodes: Awaited<ReturnType<typeof startServers>>["nodes"]) =>
  nodes.map(({ peerId, services, thread }): Endpoint => ({
    address: peerId,
    probe: async () => thread.process.isRunning ? "open" : null,
    open: (events) => {
      const carry = (deliver: () => void) => void world.after(1, () => thread.process.isRunning && deliver())
      carry(events.opened)
      const screen = Context.unsafeGet(services, Screens).attach({
        isOpen: () => true,
        bufferedBytes: () => 0,
        send: (body) => ((copy) => carry(() => events.message(copy)))(body.slice()),
        sendNewest: null,
        ask: () => {},
        end: () => carry(() => events.closed(false))
      }, sourceOf("127.0.0.1"))
      return { send: (body) => carry(() => screen.receive(body)), close: () => carry(screen.gone) }
    }
  }))

const connected = async (world: World): Promise<Cluster> => {
  const { killHost, nodes, split } = await startServers(world)
  const endpoints = endpointsOf(world, nodes)
  const storages: Array<WebStorage> = []
  const join = (n: number) => {
    const transport = { endpoints: async () => [endpoints[n % 3]!, ...endpoints] }
    const options = { game, name: `P${n}`, transport, storage: storages[n] ??= new WebStorage() }
    return playerOf(connectIn(options, null, new Thread(world).clock))
  }
  return { join, killHost, split }
}

const remote = async (world: World): Promise<Cluster> => {
  const { killHost, lan, nodes, split } = await startServers(world)
  const { cluster } = Context.unsafeGet(nodes[0]!.services, ClusterConfig)
  let machines = 10
  const seen: Array<StoredPosition | null> = []
  const join = Effect.fnUntraced(function*(n: number) {
    const [machine, scope] = [VirtualNode.peerIdOf(machines++), yield* Effect.scope]
    const others = nodes.filter((_, at) => at !== n % 3)
    for (const { peerId } of others) yield* lan.cut(machine, peerId)
    const layer = VirtualClients.layer(lan, { machine, cluster, games: { [game.name]: game } })
    const client = Context.get(yield* Layer.build(layer), GameClient)
    const positions: PositionStore = { read: () => seen[n] ?? null, write: (position) => seen[n] = position }
    const player = { positions, token: String(n).repeat(32) as SeatToken, profile: { name: `P${n}`, color: "#e8503a" } }
    const held = yield* Effect.mapError(client.take(mainRoom, player), ({ reason }) => reason)
    for (const { peerId } of others) yield* lan.heal(machine, peerId)
    const [latest, heard] = [{ seat: held.seat as number | null, view: {} }, { hostChanges: 0, rollbacks: 0 }]
    yield* client.follow(
      mainRoom,
      (shown) => Object.assign(latest, { seat: held.within(shown), view: shown.view.game })
    )
    yield* Effect.forkScoped(
      Stream.runForEach(
        client.notices,
        (notice) => Effect.sync(() => "lost" in notice ? heard.rollbacks++ : "cause" in notice && heard.hostChanges++)
      )
    )
    return {
      seat: () => latest.seat,
      view: () => latest.view,
      send: (note) => promise(world, held.action!({ note })).then(() => null, ({ reason }) => reason),
      heard,
      close: () => void world.fork(Scope.close(scope as Scope.CloseableScope, Exit.void))
    } satisfies Player
  })
  return { join: (n) => promise(world, join(n)), killHost, split }
}

export const clients = { connect: connected, host: inTabs, GameClientRemote: remote }
