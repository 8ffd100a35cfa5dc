/** What an idle cluster promises, in virtual time. Times are compared with those of a cluster that is kept awake. */
import { Context, Data, Effect, Layer, Logger, LogLevel, type Scope } from "effect"
import { Store } from "../../../../src/core/cluster/Store.ts"
import { RoomId } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { ClusterStorage } from "../../../../src/services/cluster/ClusterStorage.ts"
import { RoomPlacement } from "../../../../src/services/cluster/RoomPlacement.ts"
import { FailureDetector } from "../../../../src/services/network/FailureDetector.ts"
import { Activity } from "../../../../src/services/node/Activity.ts"
import { storageOver } from "../../../../src/tools/simulation/sharded/VirtualDatabase.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { tallyOf } from "../../node/mesh/tally.ts"
import { bot, fleet, settle } from "../fleet.ts"

class Finding extends Data.TaggedError("Finding")<{ readonly text: string }> {}
const must = (holds: boolean, text: string) => holds ? Effect.void : new Finding({ text })

const game = tallyOf({ tickRate: 60 })
const room = RoomId.make("first")

const activityOf = ({ services }: { readonly services: Context.Context<never> }) => Context.get(services, Activity)!

/** The milliseconds until the condition holds, or Infinity after 5 s. */
const timeUntil = Effect.fnUntraced(function*(holds: Effect.Effect<boolean>) {
  for (let ms = 0; ms < 5_000; ms += 5) {
    if (yield* holds) return ms
    yield* Effect.sleep(5)
  }
  return Infinity
})

/** Three runners and a gateway, which have had time to slow down. The variation shifts what follows against their timer. */
const start = Effect.fnUntraced(function*(variation: number, isKeptAwake = false) {
  const { gateway, lan, runner } = yield* fleet()
  const seen = { suspicions: 0 }
  const [runners, door] = [yield* Effect.replicateEffect(runner(game), 3), yield* gateway(game)]
  activityOf(door).busyWhile(() => isKeptAwake)
  for (const { services } of [...runners, door]) {
    yield* Context.unsafeGet(services, FailureDetector).watch(({ _tag }) =>
      Effect.sync(() => _tag === "suspected" && seen.suspicions++)
    )
  }
  yield* settle(runners)
  // A runner's first room changes the registry, which would wake all of them.
  const placement = Context.get(door.services, RoomPlacement)
  yield* Effect.zipRight(placement.open(room, null), Effect.delay(placement.close(room), 500))
  yield* Effect.sleep(5_000 + variation * 137 % 1_000)

  const { connections } = yield* lan.stats
  const view = { epoch: 0, clock: 0 }
  return {
    lan,
    runners,
    door,
    view,
    framesPerSecond: Effect.gen(function*() {
      const before = yield* lan.stats
      return ((yield* Effect.delay(lan.stats, 3_000)).frames - before.frames) / 3
    }),
    /** Returns the time until the room's first tick is shown. */
    open: Effect.gen(function*() {
      yield* Effect.forkScoped(door.run(bot(room)))
      yield* Context.get(door.services, GameClient).follow(room, ({ epoch, view: { clock } }) => {
        Object.assign(view, { epoch, clock })
      })
      return yield* timeUntil(Effect.sync(() => view.clock > 0))
    }),
    undisturbed: Effect.flatMap(lan.stats, (stats) => {
      const all = { ...seen, dials: stats.connections - connections }
      return must(Object.values(all).every((count) => count === 0), `undisturbed: ${JSON.stringify(all)}`)
    })
  }
})
type Cluster = Effect.Effect.Success<ReturnType<typeof start>>

/** Measures an idle cluster, and one that is kept awake. */
const both = <E>(variation: number, measure: (cluster: Cluster) => Effect.Effect<number, E, Scope.Scope>) =>
  Effect.forEach([false, true], (isKeptAwake) => Effect.scoped(Effect.flatMap(start(variation, isKeptAwake), measure)))

export const scenarios = {
  "an idle cluster sends few messages, and stays undisturbed": (variation: number) =>
    Effect.flatMap(
      both(variation, ({ framesPerSecond, undisturbed }) => Effect.zipLeft(framesPerSecond, undisturbed)),
      ([idle, awake]) => must(idle! < 0.25 * awake!, `quiet: ${idle} frames a second, against ${awake}`)
    ),

  "the first room opens as fast as ever, and disturbs nobody": (variation: number) =>
    Effect.flatMap(
      both(variation, ({ open, undisturbed }) => Effect.zipLeft(open, Effect.delay(undisturbed, 1_000))),
      ([idle, awake]) => must(idle! <= awake! + 20, `prompt: opened in ${idle} ms, against ${awake}`)
    ),

  "a first room whose owner falls silent at once fails over as fast as ever": (variation: number) =>
    Effect.flatMap(
      both(
        variation,
        Effect.fnUntraced(function*({ lan, open, runners, view }) {
          yield* open
          const [{ epoch }, all] = [view, yield* Effect.forEach(runners, ({ status }) => status)]
          yield* lan.detach(all.find(({ rooms }) => rooms.length > 0)!.peerId)
          return yield* timeUntil(Effect.sync(() => view.epoch > epoch))
        })
      ),
      // Heartbeats are 50 ms apart. The fixed limit catches a fault that slows both clusters.
      ([idle, awake]) => must(idle! <= Math.min(awake! + 50, 500), `failover: ${idle} ms, against ${awake}`)
    ),

  "a runner that falls silent while idle is removed, and the others keep their leases": Effect.fnUntraced(
    function*(variation: number) {
      const { lan, runners } = yield* start(variation)
      yield* lan.detach(runners[0]!.peerId)
      const others = Effect.forEach(runners.slice(1), ({ status }) => status)
      let hasLeases = true
      const ms = yield* timeUntil(Effect.map(others, (all) => {
        hasLeases &&= all.every(({ role }) => role === "host")
        return all.every(({ sharding }) => sharding!.runners.length === 2)
      }))
      yield* must(hasLeases && ms <= 1_200, `noticed: after ${ms} ms, ${hasLeases ? "with" : "without"} leases`)
    }
  ),

  "a gateway that falls silent while idle is suspected": Effect.fnUntraced(function*(variation: number) {
    const { door, lan, runners } = yield* start(variation)
    yield* lan.detach(door.peerId)
    const ms = yield* timeUntil(
      Effect.map(runners[0]!.status, ({ peers }) => peers.some(({ state }) => state === "suspect"))
    )
    yield* must(ms <= 1_800, `noticed: after ${ms} ms`)
  }),

  "runners that have become idle keep their leases when the database hangs": Effect.fnUntraced(
    function*(variation: number) {
      const [store, database] = [new Store(), Effect.unsafeMakeLatch(true)]
      const ask = <A>(answer: () => A) => database.whenOpen(Effect.sync(answer))
      const { gateway, runner } = yield* fleet(() =>
        Layer.succeed(ClusterStorage, { ...storageOver(store, ask), outageMs: 60_000 })
      )
      const [runners, door] = [yield* Effect.replicateEffect(runner(), 2), yield* gateway()]
      yield* settle(runners)
      // Only a runner that has held a room claims the allowance for outages.
      const placement = Context.get(door.services, RoomPlacement)
      yield* Effect.zipRight(placement.open(room, null), Effect.delay(placement.close(room), 500))
      yield* Effect.sleep(5_000 + variation * 137 % 1_000)
      yield* must(runners.every((one) => activityOf(one).slowMs() > 0), "quiet: the runners have not slowed down")

      yield* database.close
      const statuses = Effect.forEach(runners, ({ status }) => status)
      const ms = yield* timeUntil(Effect.map(statuses, (all) => all.some(({ role }) => role !== "host")))
      yield* must(ms === Infinity, `lease: lost after ${ms} ms`)
    }
  ),

  "work that comes and goes on any process disturbs nobody": Effect.fnUntraced(function*(variation: number) {
    const { door, runners, undisturbed } = yield* start(variation)
    for (const [at, one] of [...runners, door, ...runners, door].entries()) {
      activityOf(one).stir()
      // Some of these end while the processes are still agreeing to slow down.
      yield* Effect.sleep(2_000 + 60 * at)
    }
    yield* undisturbed
  })
}

export type Scenario = keyof typeof scenarios

export const play: Play<Scenario> = (name, variation) =>
  VirtualTime.runSync(
    Effect.scoped(Effect.as(scenarios[name](variation), null)).pipe(
      Effect.catchAll((error) => error instanceof Finding ? Effect.succeed(error.text) : Effect.die(error)),
      Logger.withMinimumLogLevel(LogLevel.Fatal)
    ),
    { seed: variation + 1 }
  )
