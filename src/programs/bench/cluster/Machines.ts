/** Runners and gateways as real processes, each at a loopback address of its own. */
import { FileSystem } from "@effect/platform"
import { Effect, Random, Scope } from "effect"
import { loopback } from "../BenchCluster.ts"
import * as NodeProcess from "../NodeProcess.ts"

export interface Options {
  readonly runners: number
  readonly gateways: number
  /** A database's address; null: Raft, whose voters are the first three runners. */
  readonly storage: string | null
  /** More arguments for each runner. */
  readonly more?: ReadonlyArray<string>
}

const votersMax = 3

export type Machines = Effect.Effect.Success<ReturnType<typeof make>>

/** There as long as the scope is open, and ready. */
export const make = Effect.fnUntraced(
  function*({ gateways: gatewayCount, more = [], runners: count, storage }: Options) {
    const directory = yield* Effect.orDie(
      (yield* FileSystem.FileSystem).makeTempDirectoryScoped({ prefix: "hostless-bench-" })
    )
    const [ground, scope, port] = yield* Effect.all([loopback, Effect.scope, Random.nextIntBetween(10_000, 30_000)])
    const places = Array.from({ length: count }, (_, index) => `${ground.address(index)}:${port}`)
    const cluster = `bench-${yield* Random.nextIntBetween(0, 2 ** 31)}`
    const env = {
      GAME_STORAGE: storage ?? `raft:${places.slice(0, votersMax)}`,
      GAME_PEERS: `${places}`,
      XDG_STATE_HOME: directory
    }
    const start = (index: number) => {
      const command = index < count ? ["runner", "--link-port", `${port}`, ...more] : ["gateway"]
      return Scope.extend(
        NodeProcess.start({ command, index, ground, cluster, env, discoveryPort: null, botLog: "", more: [] }),
        scope
      )
    }
    const runners = yield* Effect.forEach(Array(count + gatewayCount).keys(), start, { concurrency: 2 })
    const gateways = runners.splice(count)

    /** Every runner has its share, and every shard its standby. */
    const look = Effect.gen(function*() {
      // A status takes a runner's time, just while its rooms move.
      for (const { url } of runners) {
        if (!(yield* Effect.promise(() => fetch(`${url}/ready`).then(({ ok }) => ok, () => false)))) return null
      }
      const all = (yield* NodeProcess.statuses(runners)).filter((one) => one !== null)
      const ready = all.filter(({ epoch, sharding }) =>
        sharding!.isReady && sharding!.runners.length === count && epoch === all[0]!.epoch
      )
      return ready.length === count ? all : null
    })
    const settle = NodeProcess.until(look, "all runners to be ready", { everyMs: 700, timeoutMs: 90_000 })
    yield* settle
    return {
      runners,
      gateways,
      settle,
      /** Starts it anew, once it has ended. */
      restart: Effect.fnUntraced(function*({ index }: NodeProcess.NodeProcess) {
        yield* NodeProcess.ended(runners[index]!, "a runner's end")
        runners[index] = yield* start(index)
      })
    }
  }
)
