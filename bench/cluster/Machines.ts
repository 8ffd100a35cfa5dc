/** Runners and gateways as real processes, each on its own loopback address. */
import * as CliOptions from "@effect/cli/Options"
import * as FileSystem from "@effect/platform/FileSystem"
import { Effect, Random, Scope } from "effect"
import { loopback } from "../../src/programs/measure/bench/BenchCluster.ts"
import * as NodeProcess from "../../src/programs/measure/bench/NodeProcess.ts"

export interface Options {
  readonly runners: number
  readonly gateways: number
  /** The URL of a PostgreSQL database. */
  readonly storage: string
  /** Extra arguments for each runner. */
  readonly more?: ReadonlyArray<string>
  /** The script of the `hostless` command. The default is this program's. */
  readonly program?: string
}

export const storageOption = CliOptions.text("storage").pipe(
  CliOptions.withPseudoName("URL"),
  CliOptions.withDescription("the runners' database, as postgres://…; its own CPU time is not counted")
)

export type Machines = Effect.Effect.Success<ReturnType<typeof make>>

/** Starts the processes and waits until they are ready. They run until the scope closes. */
export const make = Effect.fnUntraced(
  function*({ gateways: gatewayCount, more = [], program, runners: count, storage }: Options) {
    const directory = yield* Effect.orDie(
      (yield* FileSystem.FileSystem).makeTempDirectoryScoped({ prefix: "hostless-bench-" })
    )
    const [ground, scope, port] = yield* Effect.all([loopback, Effect.scope, Random.nextIntBetween(10_000, 30_000)])
    const places = Array.from({ length: count }, (_, index) => `${ground.address(index)}:${port}`)
    const cluster = `bench-${yield* Random.nextIntBetween(0, 2 ** 31)}`
    const env = {
      GAME_STORAGE: storage,
      GAME_PEERS: `${places}`,
      XDG_STATE_HOME: directory
    }
    const start = (index: number) => {
      const command = index < count ? ["runner", "--link-port", `${port}`, ...more] : ["gateway"]
      // The machines share the benchmark's standard error.
      const quiet = ["--log-level", "warning"]
      return Scope.extend(
        NodeProcess.start({
          command,
          index,
          ground,
          cluster,
          env,
          program,
          discoveryPort: null,
          botLog: "",
          more: quiet
        }),
        scope
      )
    }
    const runners = yield* Effect.forEach(Array(count + gatewayCount).keys(), start, { concurrency: 2 })
    const gateways = runners.splice(count)

    /** The statuses once every runner has its shards and every shard has a standby, or null. */
    const look = Effect.gen(function*() {
      // Poll /ready first: a full status costs a runner time just when its rooms are moving.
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
      /** Waits for a runner to exit, then restarts it. */
      restart: Effect.fnUntraced(function*({ index }: NodeProcess.NodeProcess) {
        yield* NodeProcess.ended(runners[index]!, "a runner to exit")
        runners[index] = yield* start(index)
      })
    }
  }
)
