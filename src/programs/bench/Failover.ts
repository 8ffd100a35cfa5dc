/**
 * `hostless bench failover`: how long the game pauses when the host fails, and whether anything is lost. Each node is a
 * real process with a bot. In each round the host is killed, suspended or shut down, and then brought back.
 */
import { Command, Options } from "@effect/cli"
import { Console, Duration, Effect, Option, Random } from "effect"
import { games } from "../../games/index.ts"
import * as ExitCode from "../ExitCode.ts"
import * as Figures from "../Figures.ts"
import * as OptionChecks from "../OptionChecks.ts"
import type { Chosen } from "../OwnGame.ts"
import * as Audit from "./Audit.ts"
import * as BenchCluster from "./BenchCluster.ts"
import * as FailoverServers from "./FailoverServers.ts"
import * as LanNetwork from "./lan/LanNetwork.ts"
import * as LossyLoopback from "./lan/LossyLoopback.ts"
import * as Lineage from "./Lineage.ts"
import * as NodeProcess from "./NodeProcess.ts"
import * as Transport from "./Transport.ts"

const signals = { kill: "SIGKILL", silent: "SIGSTOP", handover: "SIGTERM" } as const

/** Longer than a failover takes. */
const quietMs = 500
/** A host that returns sooner counts as a false alarm, and the other nodes then lengthen their timeout. */
const outageMs = 1_000

/** The options that every run takes. */
export const rounds = {
  nodes: OptionChecks.nodes(2),
  kills: OptionChecks.count("kills", 1, 100_000, 100, "number of host failures"),
  mode: Options.choice("mode", ["kill", "silent", "handover"]).pipe(
    Options.withDescription("how the host fails: SIGKILL, SIGSTOP (then SIGCONT) or SIGTERM (default: kill)"),
    Options.withDefault("kill" as const)
  ),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}
type Rounds = Command.Command.ParseConfig<typeof rounds>

const builtInGame = Options.choice("game", ["gather", "pong"]).pipe(
  Options.withDescription("your own game's file, such as ./game.js; otherwise a mesh plays gather, and a cluster pong"),
  Options.map((name): Chosen => ({ game: games[name]! }))
)

const options = {
  ...rounds,
  shape: Options.choice("shape", ["mesh", "cluster"]).pipe(
    Options.withDescription(
      "mesh: every player is a node; cluster: servers with thin clients (default: mesh)"
    ),
    Options.withDefault("mesh" as const)
  ),
  game: Options.optional(builtInGame),
  loss: OptionChecks.integer("loss", 0, 50).pipe(
    Options.withPseudoName("PERCENT"),
    Options.withDescription("packet loss on a cluster; needs Linux and root (default: 0)"),
    Options.withDefault(0)
  ),
  transport: Transport.option,
  journal: Options.boolean("journal").pipe(Options.withDescription("in a mesh: every node keeps a journal on disk"))
}
type Given = Command.Command.ParseConfig<typeof options>

type InMesh = Rounds & { readonly journal?: boolean; readonly file?: string | undefined }

const failover = (given: Given) => {
  const chosen = Option.getOrUndefined(given.game)
  const problem = problemOf(given)
  const linked = (usual: string) => Transport.of(Option.getOrElse(given.transport, () => usual))
  const measured = problem !== null
    ? Effect.fail(new NodeProcess.BenchError({ detail: problem }))
    : given.loss > 0
    ? withLoss(given)
    : given.shape === "cluster"
    ? Effect.flatMap(
      FailoverServers.run(given.nodes, given.kills, linked("udp"), chosen),
      Figures.tell(given, FailoverServers.describe, FailoverServers.isSound)
    )
    : inMesh({ ...given, file: chosen?.file }, linked("tcp"))
  return Effect.scoped(measured).pipe(Effect.catchTag("BenchError", ExitCode.complain))
}

/** Builds the command around the option that supplies its game. */
export const commandOf = (game: Options.Options<Chosen>) =>
  Command.make("failover", { ...options, game: Options.optional(game) }, failover).pipe(
    Command.withDescription("Measures how long the game pauses when the host fails, and whether anything is lost.")
  )

export const command = commandOf(builtInGame)

/** Measures and reports failover in a mesh, where every player is a node. */
export const inMesh = (given: InMesh, linked: Transport.Linked) =>
  Effect.flatMap(run(given, linked), Figures.tell(given, describe, isSound))

/** Runs the cluster benchmark with packet loss. */
const withLoss = Effect.fnUntraced(function*({ game, json, kills, loss, nodes }: Given) {
  const missing = yield* LanNetwork.missing
  if (missing !== null) return yield* new NodeProcess.BenchError({ detail: `${missing} Or omit --loss.` })
  const args = ["bench", "failover", "--shape", "cluster", "--nodes", `${nodes}`, "--kills", `${kills}`]
  if (Option.isSome(game) && game.value.file !== undefined) args.push("--game", game.value.file)
  const { code, output } = yield* LossyLoopback.run(loss / 100, json ? [...args, "--json"] : args)
  yield* Console.log(output.trimEnd())
  if (!json) yield* Console.log(`${loss} % of all packets were lost.`)
  if (code !== 0) yield* ExitCode.failed
})

/** An error message if the options conflict, or null. */
const problemOf = ({ game, journal, loss, mode, shape, transport }: Given): string | null => {
  if (mode === "silent" && process.platform === "win32") {
    return "Windows cannot suspend a process. Omit --mode silent."
  }
  if (loss > 0 && Option.isSome(transport)) return "Packet loss is only measured over UDP. Omit --transport."
  if (journal && shape === "cluster") return "Journals are only measured in a mesh. Omit --journal."
  const played = shape === "cluster" ? "pong" : "gather"
  if (Option.isSome(game)) {
    const { file, game: { bot, name, ordering } } = game.value
    if (file === undefined && name !== played) return `This benchmark plays ${played} on a ${shape}. Omit --game.`
    if (bot === undefined) return `The benchmark's players are bots, but ${name} has none. Add a bot to the game.`
    if (ordering === "committed") {
      return `The benchmark times the gaps between ticks, but ${name} is a committed game. Use "hostless simulate".`
    }
  }
  if (shape === "mesh" && loss > 0) return "Use \"bench lan\" to measure packet loss in a mesh, or omit --loss."
  return shape === "cluster" && mode !== "kill" ? "On a cluster the leader is always killed. Omit --mode." : null
}

const run = Effect.fnUntraced(
  function*({ file, journal, kills, mode, nodes }: InMesh, { env, name }: Transport.Linked) {
    let starts = 0
    const more = (_: number, directory: string) =>
      journal === true ? ["--data-dir", `${directory}/data-${starts++}`] : []
    // Another game may have too few seats for all the bots, or a match that they must wait for.
    const own = file === undefined ? {} : { game: file, isSettled: () => true }
    const cluster = yield* BenchCluster.make(nodes, { env, more, ...own })
    const tally = Audit.tally()
    const failoverTimes: Array<number> = []
    const reignsByCause: Record<string, number> = {}
    const regressions: Array<string> = []
    let badExits = 0

    for (let round = 0; round < kills; round++) {
      const now = yield* cluster.settle
      const slots = cluster.nodes()
      const victim = slots.find((_, i) => now[i]!.role === "host")!
      const hostStatus = now[slots.indexOf(victim)]!
      yield* Effect.sleep(Duration.millis(yield* Random.nextIntBetween(0, 100)))
      victim.child.kill(signals[mode])

      const survivors = slots.filter((slot) => slot !== victim)
      // Do not query the nodes during the failover: answering would delay it.
      yield* Effect.sleep(Duration.millis(quietMs))
      const after = yield* NodeProcess.until(
        Effect.map(NodeProcess.statuses(survivors), (all) => Lineage.takenOver(all, hostStatus.epoch ?? 0)),
        "another host",
        { everyMs: 100 }
      )
      for (const [i, status] of after.entries()) {
        const reign = status.reigns.find((one) => one.epoch === status.epoch)!
        if (reign.host !== status.peerId && reign.interregnumMs !== null) failoverTimes.push(reign.interregnumMs)
        reignsByCause[reign.cause] = (reignsByCause[reign.cause] ?? 0) + 1
        regressions.push(...Lineage.regressions(now[slots.indexOf(survivors[i]!)]!, status))
      }

      if (mode === "silent") {
        yield* Effect.sleep(Duration.millis(outageMs))
        victim.child.kill("SIGCONT")
      } else {
        yield* NodeProcess.ended(victim, "the old host to exit")
        if (mode === "handover" && victim.child.exitCode !== 0) badExits++
        Audit.gone(tally, hostStatus.name, victim.botLog, after[0]!)
        yield* cluster.replace(victim)
      }
      Figures.progress(round + 1, kills, `failover time p50 ${Figures.distribution(failoverTimes).p50} ms`)
    }

    const end = yield* cluster.settle
    yield* Audit.living(tally, cluster)
    const preemptions = end.flatMap(({ reigns }) =>
      reigns.flatMap(({ cause, interregnumMs }) =>
        cause === "handover" && mode !== "handover" && interregnumMs !== null ? [interregnumMs] : []
      )
    )
    const periodMs = 1000 / end[0]!.tickRate
    const { checked, doubled, lost } = tally.inputs
    return {
      mode,
      transport: name,
      nodes,
      kills,
      interregnumMs: Figures.distribution(failoverTimes),
      ticksMissed: failoverTimes.filter((ms) => ms >= 2 * periodMs).length,
      preemptionMs: Figures.distribution(preemptions),
      reignsByCause,
      inputs: { checked, lost, doubled },
      broken: [...regressions, ...tally.broken],
      badExits
    }
  }
)

type Report = Effect.Effect.Success<ReturnType<typeof run>>

/** Whether nothing was lost, regardless of the timings. */
const isSound = ({ badExits, broken }: Report): boolean => broken.length + badExits === 0

const describe = (report: Report): string =>
  [
    `${report.nodes} nodes, ${report.kills} host failures (${report.mode}), linked by ${report.transport}`,
    "",
    Figures.table([
      Figures.titles("failover time (ms)"),
      Figures.row(report.mode, report.interregnumMs),
      ...(report.preemptionMs.samples > 0 ? [Figures.row("preemption", report.preemptionMs)] : [])
    ]),
    "",
    `inputs: ${report.inputs.checked} acknowledged and checked, ${report.inputs.lost} lost, ${report.inputs.doubled} duplicated`,
    `guarantees violated: ${report.broken.length}`,
    ...report.broken.map((what) => `  ${what}`),
    ...(report.mode === "handover"
      ? [`failovers of two ticks or more: ${report.ticksMissed}; non-zero exit codes: ${report.badExits}`]
      : [])
  ].join("\n")
