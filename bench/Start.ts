/** `hostless bench start`: how long a lone node takes from the start of its process to its first tick. */
import { Command, Options } from "@effect/cli"
import { Effect } from "effect"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as Against from "../src/programs/measure/bench/Against.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import * as NodeProcess from "../src/programs/measure/bench/NodeProcess.ts"

const options = {
  starts: OptionChecks.count("starts", 1, 10_000, 10, "number of starts"),
  against: Against.option,
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}
type Given = Command.Command.ParseConfig<typeof options>

/** A node listens for other nodes before it hosts. Asking it sooner than this would delay its first tick. */
const quietMs = 500

const startOnce = Effect.fnUntraced(function*({ program }: Against.Build) {
  const startedAtMs = performance.timeOrigin + performance.now()
  const [node] = (yield* BenchCluster.make(1, { program })).nodes()
  yield* Effect.sleep(quietMs)
  const firstTick = Effect.map(
    NodeProcess.trace(node!, "all"),
    ([own]) => own?.notes.find(({ label }) => label === "first tick") ?? null
  )
  return (yield* NodeProcess.until(firstTick, "the node's first tick")).atMs - startedAtMs
}, Effect.scoped)

const run = Effect.fnUntraced(function*({ against, starts }: Given) {
  const builds = yield* Against.builds(against)
  let done = 0
  const [own, other] = yield* Against.interleave(builds, starts, (build) =>
    Effect.map(startOnce(build), (ms) => {
      Figures.progress(++done, starts * builds.length, `${build.name}: ${Math.round(ms)} ms`)
      return [ms]
    }))
  return {
    starts,
    firstTickMs: Figures.distribution(own!.flat()),
    against: other === undefined ? null : Against.compare(builds[1]!.name, own!, other)
  }
})

const describe = ({ against, firstTickMs }: Effect.Effect.Success<ReturnType<typeof run>>): string =>
  Figures.table([
    Figures.titles("start to first tick (ms)"),
    Figures.row("this build", firstTickMs),
    ...(against === null ? [] : Against.rows(against))
  ])

export const command = Command.make(
  "start",
  options,
  (given) =>
    run(given).pipe(
      Effect.flatMap(Figures.printReport(given, describe, () => true)),
      Effect.catchAll(ExitCode.complain)
    )
).pipe(Command.withDescription("Measures how long a node takes from its start to its first tick."))
