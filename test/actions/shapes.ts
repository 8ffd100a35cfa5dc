/** A mesh, servers and runners in virtual time, behind one interface. */
import { Cause, Context, Effect, Exit, Layer, Logger, LogLevel, Scope } from "effect"
import { sourceOf } from "../../src/core/admission/Source.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as ClusterStorageRaft from "../../src/layers/cluster/ClusterStorageRaft.ts"
import { GroupDisk } from "../../src/layers/group/RaftGroupStorageMemory.ts"
import * as NodeIdentityFixed from "../../src/layers/identity/NodeIdentityFixed.ts"
import * as JournalMemory from "../../src/layers/journal/JournalMemory.ts"
import * as RaftStorageMemory from "../../src/layers/raft/RaftStorageMemory.ts"
import * as ScreensServed from "../../src/layers/screens/ScreensServed.ts"
import * as VirtualCluster from "../../src/layers/virtual/VirtualCluster.ts"
import * as VirtualLan from "../../src/layers/virtual/VirtualLan.ts"
import * as VirtualNode from "../../src/layers/virtual/VirtualNode.ts"
import { mainRoom, type PeerId } from "../../src/protocol/Ids.ts"
import type { Reign } from "../../src/protocol/Reign.ts"
import { Drain } from "../../src/services/Drain.ts"
import { Election } from "../../src/services/Election.ts"
import { GameClient } from "../../src/services/GameClient.ts"
import { NodeStatus } from "../../src/services/NodeStatus.ts"
import { Organs } from "../../src/services/Organs.ts"
import { Rejections } from "../../src/services/Rejections.ts"
import { Screens } from "../../src/services/Screens.ts"

export type ShapeName = "mesh" | "servers" | "runners"

export interface Machine {
  readonly peerId: PeerId
  readonly services: Context.Context<never>
  readonly status: NodeStatus["Type"]["status"]
  readonly kill: Effect.Effect<void>
  isAlive: boolean
  /** The disk of a server's journal. */
  journal?: JournalMemory.MemoryDisk | undefined
}

export const clientOf = ({ services }: Machine): GameClient["Type"] => Context.unsafeGet(services, GameClient)

export interface Socket {
  readonly isAlive: () => boolean
  readonly send: (body: Uint8Array) => void
  readonly close: () => void
}

/** Connects to one of the machines that serve clients. Successive attempts choose different ones. */
export type Dial = (attempt: number, receive: (body: Uint8Array) => void) => Socket

/** Attaches tabs to the client endpoints of these machines. */
const dialling = (doors: () => ReadonlyArray<Machine>): Dial => (attempt, receive) => {
  const machine = doors()[attempt % doors().length]!
  let isOpen = true
  const isAlive = (): boolean => isOpen && machine.isAlive
  const close = (): void => {
    const wasAlive = isAlive()
    isOpen = false
    if (wasAlive) screen.gone()
  }
  const screen = Context.unsafeGet(machine.services, Screens).attach(
    { isOpen: () => true, bufferedBytes: () => 0, send: receive, sendNewest: null, ask: () => {}, end: close },
    sourceOf("127.0.0.1")
  )
  return { isAlive, close, send: (body) => void (isAlive() && screen.receive(body)) }
}

export interface Shape {
  readonly lan: VirtualLan.VirtualLan
  /** The live machines that serve clients. */
  readonly doors: () => ReadonlyArray<Machine>
  readonly dial: Dial
  /** Waits until the main room has a host, and returns it. */
  readonly host: Effect.Effect<Machine>
  /** Kills the main room's host, and starts a replacement. */
  readonly failover: Effect.Effect<void>
}

/** Polls until `look` returns something other than undefined or false. */
export const eventually = <A>(what: string, look: Effect.Effect<A | undefined | false>): Effect.Effect<A> =>
  Effect.gen(function*() {
    for (let waitedMs = 0; waitedMs < 60_000; waitedMs += 20) {
      const found = yield* look
      if (found !== undefined && found !== false) return found
      yield* Effect.sleep(20)
    }
    return yield* Effect.dieMessage(`liveness: timed out waiting until ${what}`)
  })

const serving = <A, E>(node: Layer.Layer<A, E>) =>
  Layer.provideMerge(ScreensServed.layer, Layer.provideMerge(node, Rejections.layer)) as Layer.Layer<unknown, unknown>

const machines = Effect.gen(function*() {
  const lan = yield* VirtualLan.make({ latencyMs: 2 })
  const parent = yield* Effect.scope
  const all: Array<Machine> = []
  const start = Effect.fnUntraced(function*(peerId: PeerId, layer: Layer.Layer<never, unknown>) {
    const scope = yield* Scope.make()
    const services = yield* Effect.orDie(Layer.buildWithScope(layer, scope))
    const machine: Machine = {
      peerId,
      services,
      isAlive: true,
      status: Context.unsafeGet(services, NodeStatus).status,
      kill: Effect.gen(function*() {
        if (!machine.isAlive) return
        machine.isAlive = false
        yield* lan.crash(peerId)
        // A process whose supervised fiber has failed hands nothing over.
        yield* Logger.withMinimumLogLevel(
          Context.unsafeGet(services, Organs).ended("the test", Cause.die("killed")),
          LogLevel.None
        )
        yield* Scope.close(scope, Exit.void)
      })
    }
    yield* Scope.addFinalizer(parent, machine.kill)
    all.push(machine)
    return machine
  })
  const live = () => all.filter(({ isAlive }) => isAlive)
  const statuses = Effect.suspend(() => Effect.forEach(live(), ({ status }) => status))
  return { lan, start, live, statuses }
})

/** Servers and the nodes of a committed game restart from their disks. Other nodes are replaced by new ones. */
const nodes = Effect.fnUntraced(function*(game: AnyGame, areServers: boolean) {
  const { lan, live, start, statuses } = yield* machines
  const disks = new Map<PeerId, GroupDisk>()
  const journals = new Map<PeerId, JournalMemory.MemoryDisk>()
  let rank = 14
  const add = (peerId = VirtualNode.peerIdOf(rank--), acceptedBefore?: Reign) => {
    if (game.ordering === "committed") {
      disks.set(peerId, disks.get(peerId) ?? new GroupDisk())
      return start(peerId, serving(VirtualNode.layer(lan, { peerId, game, disk: disks.get(peerId) })))
    }
    if (areServers) journals.set(peerId, journals.get(peerId) ?? new JournalMemory.MemoryDisk())
    const options = {
      identity: NodeIdentityFixed.layer({ peerId, ...(acceptedBefore && { acceptedBefore }) }),
      journal: areServers ? JournalMemory.layer({ disk: journals.get(peerId) }) : undefined,
      game,
      settings: { quorum: areServers }
    }
    return start(
      peerId,
      areServers ? VirtualNode.serverLayerOf(lan, options) : serving(VirtualNode.layerOf(lan, options))
    ).pipe(Effect.tap((machine) => void (machine.journal = journals.get(peerId))))
  }
  const host = eventually(
    "all nodes follow one host",
    Effect.map(
      statuses,
      (all) =>
        all.every(({ epoch, host, role }) => role !== "electing" && host === all[0]!.host && epoch === all[0]!.epoch)
        && live().find(({ peerId }) => peerId === all[0]!.host)
    )
  )
  /** Gives a new node time to become a voter. */
  const settle = Effect.zipRight(Effect.delay(host, 1_500), Effect.sleep(1_000))
  for (let count = 0; count < 3; count++) yield* add()
  yield* settle
  const failover = Effect.gen(function*() {
    const { kill, peerId, services } = yield* host
    const { reign } = Context.unsafeGet(services, Election).now()
    yield* kill
    disks.get(peerId)?.crash()
    yield* host
    yield* disks.has(peerId) || journals.has(peerId) ? add(peerId, reign!) : add()
    yield* settle
  })
  return { lan, doors: live, dial: dialling(live), host, failover } satisfies Shape
})

const runners = Effect.fnUntraced(function*(game: AnyGame) {
  const { lan, live, start, statuses } = yield* machines
  const voters = [VirtualNode.peerIdOf(0)]
  const storage = Layer.provide(ClusterStorageRaft.voterLayer(voters, { tickMs: 30 }), RaftStorageMemory.layer)
  const voter = yield* start(voters[0]!, VirtualCluster.runnerLayer(lan, storage, { peerId: voters[0]!, game }))
  // The storage's only voter drains, so it never owns the room and is never killed.
  yield* Context.unsafeGet(voter.services, Drain).begin
  let rank = 1
  const add = Effect.suspend(() => {
    const peerId = VirtualNode.peerIdOf(rank++)
    return start(peerId, VirtualCluster.runnerLayer(lan, ClusterStorageRaft.clientLayer(voters), { peerId, game }))
  })
  yield* Effect.replicateEffect(add, 2)
  const doors = yield* Effect.forEach(
    [rank++, rank++].map(VirtualNode.peerIdOf),
    (peerId) => start(peerId, serving(VirtualCluster.gatewayLayer(lan, { peerId, game })))
  )
  const settle = eventually(
    "all runners are ready",
    Effect.map(statuses, (all) => all.slice(1).every(({ sharding }) => sharding!.isReady))
  )
  const host = eventually(
    "a runner owns the room",
    Effect.map(
      statuses,
      (all) =>
        live().find((machine, at) => !doors.includes(machine) && all[at]!.rooms.some(({ room }) => room === mainRoom))
    )
  )
  yield* settle
  const failover = Effect.all([Effect.flatMap(host, ({ kill }) => kill), host, add, Effect.sleep(1_000), settle])
  return {
    lan,
    doors: () => doors,
    dial: dialling(() => doors),
    host,
    failover: Effect.asVoid(failover)
  } satisfies Shape
})

export const start = (shape: ShapeName, game: AnyGame): Effect.Effect<Shape, never, Scope.Scope> =>
  shape === "runners" ? runners(game) : nodes(game, shape === "servers")
