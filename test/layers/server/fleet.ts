/** Runners and gateways on an in-memory LAN, in virtual or real time. */
import { Cause, Context, Effect, Exit, Layer, Logger, LogLevel, Scope } from "effect"
import assert from "node:assert"
import { Store } from "../../../src/core/cluster/Store.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import * as BotsPlaying from "../../../src/layers/clients/BotsPlaying.ts"
import * as VirtualCluster from "../../../src/layers/node/virtual/VirtualCluster.ts"
import * as VirtualLan from "../../../src/layers/node/virtual/VirtualLan.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import type * as RunnerEngine from "../../../src/layers/server/RunnerEngine.ts"
import { type PeerId, RoomId } from "../../../src/protocol/Ids.ts"
import { ClusterStorage } from "../../../src/services/cluster/ClusterStorage.ts"
import { NodeStatus } from "../../../src/services/node/NodeStatus.ts"
import { Supervisor } from "../../../src/services/node/Supervisor.ts"
import { storageOver } from "../../../src/tools/simulation/sharded/VirtualDatabase.ts"
import { tallyOf } from "../node/mesh/tally.ts"

export const game = tallyOf({ tickRate: 10 })

export type StorageOf = (peerId: PeerId) => VirtualCluster.Storage

/** One database for all runners, which answers in a millisecond and never fails. */
export const inMemory = (): StorageOf => {
  const storage = storageOver(new Store(), (answer) => Effect.delay(Effect.sync(answer), 1))
  return () => Layer.succeed(ClusterStorage, storage)
}

export const until = <A, E>(look: Effect.Effect<A, E>, holds: (found: A) => unknown) =>
  Effect.tap(
    Effect.repeat(Effect.delay(look, 100), { until: (found) => Boolean(holds(found)), times: 900 }),
    (found) => assert.ok(holds(found), `${holds}: ${JSON.stringify(found)}`)
  )

export const bot = (room: string) =>
  BotsPlaying.play({ room: RoomId.make(room), profile: { name: "Ada", color: "#3f9bdc" } })

export const fleet = Effect.fnUntraced(function*(storageOf: StorageOf = inMemory()) {
  const lan = yield* VirtualLan.make()
  let ranks = 0
  const start = Effect.fnUntraced(
    function*<A>(layerOf: (peerId: PeerId) => Layer.Layer<A | NodeStatus, unknown>, rank = ranks++) {
      const [peerId, scope] = [peerIdOf(rank), yield* Scope.make()]
      const services = yield* Layer.buildWithScope(layerOf(peerId), scope)
      const end = Scope.close(scope, Exit.void)
      // A runner with a dead supervised fiber stops without handing over.
      const broken = Logger.withMinimumLogLevel(
        Context.get(services, Supervisor).ended("the test", Cause.die("killed")),
        LogLevel.None
      )
      const kill = Effect.all([lan.crash(peerId), broken, end])
      yield* Effect.addFinalizer(() => kill)
      return {
        peerId,
        services,
        end,
        kill,
        run: Effect.provide(services),
        status: Context.unsafeGet(services, NodeStatus).status
      }
    }
  )
  return {
    lan,
    runner: (own: AnyGame = game, rank?: number, options?: RunnerEngine.Options) =>
      start((peerId) => VirtualCluster.runnerLayer(lan, storageOf(peerId), { peerId, game: own, ...options }), rank),
    gateway: (own: AnyGame = game) => start((peerId) => VirtualCluster.gatewayLayer(lan, { peerId, game: own }))
  }
})

/** Waits until these are the only runners and each owns its share of the shards. */
export const settle = (runners: ReadonlyArray<NodeStatus["Type"]>) =>
  until(
    Effect.forEach(runners, ({ status }) => status),
    (all) =>
      all.every(({ epoch, sharding }) =>
        sharding!.isReady && sharding!.runners.length === all.length && epoch === all[0]!.epoch
      )
  )
