/** `npm run bench -- private`: what encryption costs a host, and whether it slows a failover. */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Random, Redacted } from "effect"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import * as Lineage from "../src/programs/measure/bench/Lineage.ts"
import * as NodeProcess from "../src/programs/measure/bench/NodeProcess.ts"
import * as Invitation from "../src/protocol/Invitation.ts"
import { spentMs } from "./SideBySide.ts"

const options = {
  nodes: OptionChecks.nodes(3),
  kills: OptionChecks.count("kills", 1, 1_000, 30, "the number of hosts to kill in each cluster"),
  seconds: OptionChecks.count("seconds", 1, 3_600, 20, "how long to measure the hosts' CPU time"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

const hostOf = Effect.fnUntraced(function*({ nodes, settle }: BenchCluster.BenchCluster) {
  const statuses = yield* settle
  const at = statuses.findIndex(({ role }) => role === "host")
  return { node: nodes()[at]!, epoch: statuses[at]!.epoch! }
})

/** Kills the host and replaces it. Returns the failover time that each follower saw. */
const failOver = Effect.fnUntraced(function*(cluster: BenchCluster.BenchCluster) {
  const { epoch, node } = yield* hostOf(cluster)
  yield* Effect.sleep(yield* Random.nextIntBetween(0, 100))
  node.child.kill("SIGKILL")
  // Answering a query would delay the failover.
  yield* Effect.sleep(300)
  const survivors = NodeProcess.statuses(cluster.nodes().filter((one) => one !== node))
  const after = yield* NodeProcess.until(Effect.map(survivors, (all) => Lineage.takenOver(all, epoch)), "another host")
  yield* cluster.replace(node)
  return after.flatMap(({ epoch, reigns }) => reigns.find((one) => one.epoch === epoch)?.interregnumMs ?? [])
})

export const command = Command.make("private", options, ({ json, kills, nodes, seconds }) =>
  Effect.gen(function*() {
    const start = (more: ReadonlyArray<string>, env = {}) =>
      BenchCluster.make(nodes, { env, more: () => ["--no-preempt", ...more], anyHost: true, startedMs: 3_000 })
    const clusters = [yield* start([]), yield* start(["--private"], { GAME_JOIN: Redacted.value(Invitation.create()) })]
    const pids = (yield* Effect.forEach(clusters, hostOf)).map(({ node }) => node.child.pid!)
    // Lets the compiler finish optimising both hosts.
    yield* Effect.sleep(seconds * 500)
    const before = pids.map(spentMs)
    yield* Effect.sleep(seconds * 1_000)
    const percents = pids.map((pid, at) => (spentMs(pid) - before[at]!) / seconds / 10)
    const rounds = yield* Effect.replicateEffect(Effect.forEach(clusters, failOver), kills)
    const results = ["open", "private"].map((name, at) => ({
      name,
      hostCpuPercent: percents[at]!,
      failoverMs: Figures.distribution(rounds.flatMap((round) => round[at]!))
    }))
    if (json) return yield* Console.log(JSON.stringify({ nodes, results }, null, 2))
    const [open, sealed] = percents.map((percent) => percent.toFixed(1))
    yield* Console.log(`A host of ${nodes} nodes uses ${open} % of a core if open, and ${sealed} % if private.\n`)
    const rows = results.map(({ failoverMs, name }) => Figures.row(name, failoverMs))
    yield* Console.log(Figures.table([Figures.titles("failover time (ms)"), ...rows]))
  }).pipe(Effect.scoped, Effect.catchTag("BenchError", ExitCode.complain))).pipe(
    Command.withDescription(
      "Compares the host's CPU time and the failover time of an open and a private cluster, side by side."
    )
  )
