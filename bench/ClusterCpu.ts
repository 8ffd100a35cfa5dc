/** `hostless bench cluster-cpu`: the CPU time of three runners and two gateways, beside those of another version. */
import { Command, Options } from "@effect/cli"
import { Effect } from "effect"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as Against from "../src/programs/measure/bench/Against.ts"
import type { NodeProcess } from "../src/programs/measure/bench/NodeProcess.ts"
import * as Crowd from "./cluster/Crowd.ts"
import * as Machines from "./cluster/Machines.ts"
import * as Rounds from "./cluster/Rounds.ts"

const options = {
  rooms: OptionChecks.count("rooms", 0, 900, 0, "number of Gather rooms; 0 measures an idle cluster"),
  players: OptionChecks.count("players", 1, 8, 4, "players per room; each turns twice a second"),
  seconds: OptionChecks.count("seconds", 1, 600, 30, "length of the warm-up, and of the measurement after it"),
  storage: Machines.storageOption,
  against: Against.option,
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}
type Given = Command.Command.ParseConfig<typeof options>

/** The clusters run at the same time, so that changes in the machine's speed affect both alike. */
const run = Effect.fnUntraced(function*({ against, players, rooms, seconds, storage }: Given) {
  const builds = yield* Against.builds(against)
  Figures.progress(0, 1, "starting and warming up")
  const clusters = yield* Effect.forEach(
    builds,
    ({ name, program }) =>
      Effect.map(
        Machines.make({ runners: 3, gateways: 2, storage, program }),
        (machines) => ({ name, ...machines })
      )
  )
  for (const { gateways } of clusters) yield* Crowd.make(gateways.map(({ page }) => page), rooms, players)
  yield* Effect.sleep(seconds * 1_000)
  const cores = (nodes: ReadonlyArray<NodeProcess>) => Rounds.cores(nodes.map(({ child }) => child.pid!), seconds)
  const cpuCores = yield* Effect.forEach(
    clusters,
    ({ gateways, name, runners }) =>
      Effect.all(
        { name: Effect.succeed(name), runners: cores(runners), gateways: cores(gateways) },
        { concurrency: "unbounded" }
      ),
    { concurrency: "unbounded" }
  )
  Figures.progress(1, 1, "measured")
  const [own, other] = cpuCores.map(({ gateways, runners }) => runners + gateways)
  const ratio = other === undefined ? null : Math.round(100 * own! / other) / 100
  return { rooms, players, cpuCores, ratio }
}, Effect.scoped)

type Report = Effect.Effect.Success<ReturnType<typeof run>>

const describe = ({ cpuCores, players, ratio, rooms }: Report): string =>
  [
    `${rooms === 0 ? "No rooms" : `${rooms} rooms of ${players}`} on 3 runners and 2 gateways`,
    Figures.table([
      ["cores", "runners", "gateways"],
      ...cpuCores.map(({ gateways, name, runners }) => [name, `${runners}`, `${gateways}`])
    ]),
    ...(ratio === null ? [] : [`This build uses ${ratio} times the CPU time.`])
  ].join("\n")

export const command = Command.make(
  "cluster-cpu",
  options,
  (given) =>
    run(given).pipe(
      Effect.flatMap(Figures.printReport(given, describe, () => true)),
      Effect.catchAll(ExitCode.complain)
    )
).pipe(Command.withDescription("Measures the CPU time of runners and gateways, idle or with rooms."))
