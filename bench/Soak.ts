/**
 * `hostless bench soak`: checks long-running nodes for leaks. Every minute the host is killed or shut down,
 * alternately, and replaced. The memory and handles of the remaining nodes are sampled.
 */
import { Command, Options } from "@effect/cli"
import { Console, Duration, Effect } from "effect"
import { mkdirSync, writeFileSync } from "node:fs"
import { fileName } from "../src/layers/network/identity/NodeIdentityKept.ts"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import * as NodeProcess from "../src/programs/measure/bench/NodeProcess.ts"
import * as Trend from "./Trend.ts"

/** The nodes that get replaced: the host and its successor. */
const comingAndGoing = 2
const sampleEveryMs = 10_000
const settleMs = 10_000
/** Samples are ignored until the event buffers have filled and the JIT compiler has finished. */
const warmUpShare = 0.15
const warmUpMsMax = 3 * 60_000

const mebi = 1024 * 1024

/** The measured values, each with the total growth that still counts as noise. */
const measures: ReadonlyArray<Trend.Measure> = [
  { name: "heap after collection", metric: "hostless_heap_bytes", unit: "MiB", per: mebi, growthMax: 2 },
  { name: "buffers", metric: "hostless_external_bytes", unit: "MiB", per: mebi, growthMax: 2 },
  { name: "resident memory", metric: "hostless_resident_bytes", unit: "MiB", per: mebi, growthMax: 16 },
  { name: "handles", metric: "hostless_handles", unit: "", per: 1, growthMax: 2 },
  { name: "timers", metric: "hostless_timers", unit: "", per: 1, growthMax: 8 },
  { name: "open files", metric: "hostless_open_files", unit: "", per: 1, growthMax: 2 }
]

const options = {
  nodes: OptionChecks.nodes(3),
  minutes: OptionChecks.count("minutes", 1, 7 * 24 * 60, 30, "length of the run"),
  hostSeconds: OptionChecks.integer("host-seconds", 5, 3_600).pipe(
    Options.withPseudoName("N"),
    Options.withDescription("seconds between host changes (default: 60)"),
    Options.withDefault(60)
  ),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

export const command = Command.make(
  "soak",
  options,
  (given) =>
    Effect.scoped(run(given.nodes, given.minutes, given.hostSeconds)).pipe(
      Effect.tap((report) => Console.log(given.json ? JSON.stringify(report) : describe(report))),
      Effect.flatMap((report) => report.flat && report.regressions === 0 ? Effect.void : ExitCode.failed),
      Effect.catchTag("BenchError", ExitCode.complain)
    )
).pipe(Command.withDescription("Checks long-running nodes for memory and handle leaks while the host keeps changing."))

/**
 * A data directory for a long-running node. Its id is lower than any random one, so it hosts only if no other node can.
 */
const lowDirectory = (index: number, directory: string): string => {
  const own = `${directory}/node-${index}`
  const peerId = `00000000-0000-4000-8000-${String(index).padStart(12, "0")}`
  mkdirSync(own)
  writeFileSync(`${own}/${fileName}`, JSON.stringify({ hostless: 1, peerId, incarnation: 0, reign: null }))
  return own
}

const run = Effect.fnUntraced(function*(count: number, minutes: number, hostSeconds: number) {
  // The nodes inherit this, and collect garbage before they report their heap size.
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ""} --expose-gc`.trim()
  const staying = count - comingAndGoing
  const cluster = yield* BenchCluster.make(count, {
    command: ["play", "gather", "--headless", "--bots", "1"],
    more: (index, directory) => index < staying ? ["--data-dir", lowDirectory(index, directory)] : [],
    anyHost: true,
    startedMs: 0,
    isSettled: () => true
  })
  yield* cluster.settle

  const began = performance.now()
  const passedMs = () => performance.now() - began
  const totalMs = minutes * 60_000
  const trends = cluster.nodes().slice(0, staying).map((node) => ({ node, series: Trend.series(measures) }))
  const failoverTimes: Array<number> = []
  let changes = 0

  const changeHost = Effect.gen(function*() {
    const before = yield* cluster.settle
    const host = cluster.nodes()[before.findIndex((status) => status.role === "host")]!
    // A long-running node hosts only while the higher ones are absent, and is never stopped.
    if (host.index < staying) return
    host.child.kill(changes % 2 === 0 ? "SIGKILL" : "SIGTERM")
    changes++
    yield* NodeProcess.ended(host, "the host to exit")
    yield* cluster.replace(host)
    const after = yield* cluster.settle
    for (const status of after) {
      const reign = status.reigns.find(({ epoch }) => epoch > before[0]!.epoch!)
      if (reign?.interregnumMs != null) failoverTimes.push(reign.interregnumMs)
    }
  })
  const sample = Effect.gen(function*() {
    for (const { node, series } of trends) {
      if (node.exited()) {
        return yield* new NodeProcess.BenchError({ detail: `Node ${node.index + 1} exited unexpectedly.` })
      }
      const metrics = yield* metricsOf(node)
      if (metrics !== null) series.add(passedMs() / 60_000, metrics)
    }
    const newest = trends[0]!.series.newest("hostless_heap_bytes")
    // Rounded to the sampling interval, so that every step is also printed when stderr is not a terminal.
    const seconds = Math.round(passedMs() / sampleEveryMs) * sampleEveryMs / 1000
    Figures.progress(
      seconds,
      minutes * 60,
      `s; ${changes} host changes, heap of the first node ${(newest / mebi).toFixed(1)} MiB`
    )
  })
  const untilMs = (ms: number) => Effect.suspend(() => Effect.sleep(Duration.millis(Math.max(0, ms - passedMs()))))
  /** The last change leaves the cluster time to settle before the end. */
  const hosts = Effect.gen(function*() {
    for (let at = hostSeconds * 1000; at <= totalMs - settleMs; at += hostSeconds * 1000) {
      yield* untilMs(at)
      yield* changeHost
    }
  })
  const samples = Effect.gen(function*() {
    for (let at = 0; at <= totalMs; at += sampleEveryMs) {
      yield* untilMs(at)
      yield* sample
    }
  })
  yield* Effect.all([hosts, samples], { concurrency: "unbounded", discard: true })

  const end = yield* cluster.settle
  const fromMinutes = Math.min(totalMs * warmUpShare, warmUpMsMax) / 60_000
  const verdicts = trends.flatMap(({ node, series }) =>
    series.verdicts(fromMinutes).map((verdict) => ({ node: node.index + 1, ...verdict }))
  )
  return {
    nodes: count,
    minutes,
    hostSeconds,
    hostsGone: changes,
    interregnumMs: Figures.distribution(failoverTimes),
    regressions: end.reduce((sum, { counters }) => sum + counters.regressions, 0),
    inputsDisputed: end.reduce((sum, { counters }) => sum + counters.inputsDisputed, 0),
    fromMinutes,
    verdicts,
    flat: verdicts.every((verdict) => verdict.flat),
    /** `[minute, value]` in the metrics' own units. */
    samples: trends.map(({ node, series }) => ({ node: node.index + 1, metrics: series.samples() }))
  }
})

type Report = Effect.Effect.Success<ReturnType<typeof run>>

/** The node's metrics without labels, or null when it does not answer in time. */
const metricsOf = (node: NodeProcess.NodeProcess): Effect.Effect<ReadonlyMap<string, number> | null> =>
  Effect.map(node.read(`${node.url}/metrics`, 5_000), (text) =>
    text === null ? null : new Map(
      text.split("\n").flatMap((line) => {
        const match = /^(\w+) (\S+)$/.exec(line)
        return match === null ? [] : [[match[1]!, Number(match[2])] as const]
      })
    ))

const describe = (report: Report): string =>
  [
    `${report.nodes} nodes, ${report.minutes} minutes, ${report.hostsGone} host changes (alternately killed and shut down)`,
    "",
    Figures.table([
      [
        `measure, from minute ${report.fromMinutes.toFixed(1)} on`,
        "node",
        "first",
        "last",
        "most",
        "per minute",
        "total",
        "verdict"
      ],
      ...report.verdicts.map((verdict) => [
        verdict.unit === "" ? verdict.name : `${verdict.name} (${verdict.unit})`,
        `${verdict.node}`,
        verdict.first.toFixed(1),
        verdict.last.toFixed(1),
        verdict.most.toFixed(1),
        verdict.perMinute.toFixed(3),
        verdict.growth.toFixed(1),
        verdict.flat ? "flat" : "grows"
      ])
    ]),
    "",
    `failover time (ms): p50 ${report.interregnumMs.p50 ?? "–"}, p99 ${report.interregnumMs.p99 ?? "–"}, `
    + `max ${report.interregnumMs.max ?? "–"} of ${report.interregnumMs.samples}`,
    `clock or score went backwards: ${report.regressions}; inputs disputed: ${report.inputsDisputed}`,
    report.flat ? "Memory and handles are flat." : "Memory or handles are growing: see the table."
  ].join("\n")
