/** Runners with random ids that share a database, and find another member at their own address. */
import { Context, Effect, Layer, Logger, LogLevel, Option, Record, type Scope } from "effect"
import assert from "node:assert/strict"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import { ClusterStorage } from "../../../src/services/cluster/ClusterStorage.ts"
import { Supervisor } from "../../../src/services/node/Supervisor.ts"
import { VirtualDatabase } from "../../../src/tools/simulation/sharded/VirtualDatabase.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { bot, fleet, game, settle } from "./fleet.ts"

const withLongOutages = (services: Context.Context<ClusterStorage>) =>
  Context.make(ClusterStorage, { ...Context.get(services, ClusterStorage), outageMs: 60_000 })

/** Runners of ranks 1 to `count`, each at the address of its rank, which have all held rooms. */
const playing = Effect.fnUntraced(function*(count: number) {
  const database = new VirtualDatabase(yield* VirtualTime.clock, () => 1)
  const { gateway, runner } = yield* fleet((peerId) => Layer.map(database.layer(peerId), withLongOutages))
  const start = (rank: number, at: number) => runner(game, rank, { advertised: { address: `172.17.0.${at}`, port: 1 } })
  const runners = yield* Effect.all(Array.from({ length: count }, (_, at) => start(at + 1, at + 1)))
  yield* settle(runners)
  const { run } = yield* gateway()
  for (let room = 0; room < count * count; room++) yield* Effect.forkScoped(run(bot(`room-${room}`)))
  yield* Effect.sleep(2_000)
  const members = () => database.store.registry.members
  assert.ok(members().every(({ isUnused }) => !isUnused), "a runner has held no room")
  const cutOff = (rank: number, forMs: number) =>
    Effect.suspend(() => {
      const cut = [peerIdOf(rank)]
      database.cuts.add(cut)
      return Effect.forkScoped(Effect.delay(Effect.sync(() => database.cuts.delete(cut)), forMs))
    })
  const refuses = Effect.fnUntraced(function*({ services }: typeof runners[number]) {
    const error = yield* Effect.timeoutOption(Effect.flip(Context.get(services, Supervisor).failure), 20_000)
    assert.ok(database.store.registry.joined === count, "a twin has joined")
    const isExplained = Option.exists(error, ({ detail }) => /172\.17\.0\.1:1.*same address.*--advertise/.test(detail))
    assert.ok(isExplained && members().length === count, "the twin is not refused")
  })
  return { cutOff, members, refuses, runners, start }
})

const stories = {
  "a living twin is refused": Effect.gen(function*() {
    const { refuses, start } = yield* playing(2)
    yield* refuses(yield* start(5, 1))
  }),

  "a twin is first to reach the database after an outage": Effect.gen(function*() {
    const { cutOff, refuses, start } = yield* playing(1)
    yield* Effect.all([cutOff(1, 7_000), cutOff(5, 4_000)])
    yield* refuses(yield* start(5, 1))
  }),

  "a runner loses the database after answering its twin": Effect.gen(function*() {
    const { cutOff, refuses, start } = yield* playing(1)
    const twin = yield* start(5, 1)
    yield* Effect.sleep(1_000)
    yield* cutOff(1, 6_000)
    yield* refuses(twin)
  }),

  "all runners crash, and two restart at their addresses": Effect.gen(function*() {
    const { members, runners, start } = yield* playing(3)
    yield* Effect.all(runners.map(({ kill }) => kill), { concurrency: "unbounded" })
    const ids = (yield* Effect.all([start(5, 1), start(6, 2)])).map(({ peerId }) => peerId)
    yield* Effect.sleep(2_500)
    assert.ok(
      members().map(({ peerId }) => peerId).sort().join() === ids.join(),
      "a restart takes too long"
    )
  })
}

export const twins = Record.map(
  stories,
  (story: Effect.Effect<void, unknown, Scope.Scope>) => (): void =>
    VirtualTime.runSync(Logger.withMinimumLogLevel(story, LogLevel.None))
)
