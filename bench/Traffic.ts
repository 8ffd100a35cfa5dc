/**
 * `npm run bench -- traffic`: the traffic between real nodes, by cluster size. Counts everything on Linux's loopback
 * interface, including headers.
 */
import { Command, Options } from "@effect/cli"
import { Effect } from "effect"
import { readFileSync } from "node:fs"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"

const options = {
  nodes: OptionChecks.parsed(
    "nodes",
    "numbers such as 3,6",
    (text) => /^[1-9]\d?(?:,[1-9]\d?)*$/.test(text) ? text.split(",").map(Number) : null
  ).pipe(
    Options.withPseudoName("LIST"),
    Options.withDescription("the sizes of the clusters; by default 3,6,9,16"),
    Options.withDefault([3, 6, 9, 16])
  ),
  seconds: OptionChecks.count("seconds", 1, 600, 5, "how long to measure each size"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

const bots = 4

const loopback = () => /\blo: *(\d+) +(\d+)/.exec(readFileSync("/proc/net/dev", "latin1"))!.slice(1).map(Number)

const measure = Effect.fnUntraced(function*(nodes: number, seconds: number) {
  const cluster = yield* BenchCluster.make(nodes, {
    command: ["play", "gather", "--headless", "--no-preempt"],
    more: (index) => ["--bots", `${Math.ceil(Math.max(0, bots - index) / nodes)}`],
    anyHost: true,
    isSettled: () => true
  })
  const [first] = yield* cluster.settle
  yield* Effect.sleep(nodes * 500)
  const before = loopback()
  yield* Effect.sleep(seconds * 1_000)
  const [bytes, packets] = loopback().map((count, at) => Math.round((count - before[at]!) / seconds))
  const [last] = yield* cluster.settle
  return {
    nodes,
    packets,
    bytes,
    ticks: Math.round(1_000 * (last!.clock - first!.clock) / (last!.uptimeMs - first!.uptimeMs))
  }
}, Effect.scoped)

const describe = (report: ReadonlyArray<object>): string =>
  Figures.table([["nodes", "packets/s", "bytes/s", "ticks/s"], ...report.map((row) => Object.values(row).map(String))])

export const command = Command.make("traffic", options, (given) =>
  Effect.forEach(given.nodes, (nodes, at) => {
    Figures.progress(at, given.nodes.length, `${nodes} nodes`)
    return measure(nodes, given.seconds)
  }).pipe(Effect.flatMap(Figures.printReport(given, describe, () => true)), Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Counts the packets and bytes between 3 to 16 nodes while four bots play.")
  )
