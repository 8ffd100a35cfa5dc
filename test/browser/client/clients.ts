/** `connect`, `host` and `GameClientRemote` behind one interface. */
import { Context, Effect, Exit, Layer, Runtime, Scope, Stream } from "effect"
import type { Absence, ClientError, Room } from "../../../src/browser/client/index.ts"
import type { PositionStore } from "../../../src/core/client/session/Positions.ts"
import * as VirtualClients from "../../../src/layers/node/virtual/VirtualClients.ts"
import * as VirtualNode from "../../../src/layers/node/virtual/VirtualNode.ts"
import { mainRoom, type SeatToken } from "../../../src/protocol/Ids.ts"
import type { StoredPosition } from "../../../src/protocol/StoredPosition.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import { ClusterConfig } from "../../../src/services/node/ClusterConfig.ts"
import { notebook, type Notes, writing } from "../../layers/hosting/actions/notebook.ts"
import { promise, type World } from "../../layers/tab/evenings/World.ts"
import type { Running } from "../../matrix/harness/Running.ts"
import { story } from "../../matrix/ways.ts"

const game = notebook("tick")

export interface Player {
  readonly seat: () => number | null
  readonly view: () => Notes
  /** Resolves to null, or to the reason why the action failed. */
  readonly send: (note: number) => Promise<string | null>
  readonly heard: { hostChanges: number; rollbacks: number }
  readonly close: () => void
}

/** Player N plays at node N modulo 3, and has the same storage each time. Rejects with the reason of a refusal. */
export type Join = (n: number) => Promise<Player>

/** Between tabs, these are the first three players. */
export const nodes = ["A", "B", "C"]

const playerOf = async (joining: Promise<Room<typeof game>>, close?: () => void): Promise<Player> => {
  const room = await joining.catch(({ reason }: ClientError) => Promise.reject(reason))
  const heard = { hostChanges: 0, rollbacks: 0 }
  room.onHostChange(() => heard.hostChanges++)
  room.onRollback(() => heard.rollbacks++)
  return {
    seat: () => room.seat,
    view: () => room.view,
    send: (note) => room.moves.write({ note }).then(() => null, ({ reason }: ClientError) => reason),
    heard,
    close: close ?? room.close
  }
}

const inTabs = (running: Running): Join => (n) => {
  const name = nodes[n] ?? `P${n}`
  // Between tabs, only this choice lets both sides of a split play.
  const options = { room: mainRoom, onAbsence: (absence: Absence | null) => absence?.continueWithout() }
  return playerOf(running.join(name, options), () => running.close(name))
}

const connected = (running: Running): Join => (n) =>
  playerOf(running.visit(`P${n}`, { room: mainRoom, through: nodes[n % 3]! }))

const remote = (running: Running, world: World): Join => {
  const { lan, peerIdOf } = running.servers
  const { cluster } = running.service("A", ClusterConfig)
  let machines = 10
  const seen: Array<StoredPosition | null> = []
  const join = Effect.fnUntraced(function*(n: number) {
    const [machine, scope] = [VirtualNode.peerIdOf(machines++), yield* Effect.scope]
    const others = nodes.filter((_, at) => at !== n % 3).map(peerIdOf)
    for (const peerId of others) yield* lan.cut(machine, peerId)
    const layer = VirtualClients.layer(lan, { machine, cluster, games: { [game.name]: game } })
    const client = Context.get(yield* Layer.build(layer), GameClient)
    const positions: PositionStore = { read: () => seen[n] ?? null, write: (position) => seen[n] = position }
    const player = { positions, token: String(n).repeat(32) as SeatToken, profile: { name: `P${n}`, color: "#e8503a" } }
    const held = yield* Effect.mapError(client.take(mainRoom, player), ({ reason }) => reason)
    for (const peerId of others) yield* lan.heal(machine, peerId)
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
    // This starts a fiber at once, so that calls keep their order.
    const run = Runtime.runPromise(yield* Effect.runtime())
    return {
      seat: () => latest.seat,
      view: () => latest.view,
      send: (note) =>
        run(Effect.match(held.action!(writing(note)), { onSuccess: () => null, onFailure: ({ reason }) => reason })),
      heard,
      close: () => void world.fork(Scope.close(scope as Scope.CloseableScope, Exit.void))
    } satisfies Player
  })
  return (n) => promise(world, join(n))
}

const clients = { connect: connected, host: inTabs, GameClientRemote: remote }

export const kinds = Object.keys(clients) as ReadonlyArray<keyof typeof clients>

export const withClient = (
  kind: keyof typeof clients,
  tell: (join: Join, running: Running, world: World) => Promise<void>
): Promise<void> =>
  story(
    kind === "host" ? "tabs" : "LAN",
    game,
    null,
    (running, world) => tell(clients[kind](running, world), running, world),
    {
      nodes: kind === "host" ? [] : nodes,
      release: { hasClientPort: kind === "GameClientRemote" }
    }
  )
