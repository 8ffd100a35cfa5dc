/**
 * `hostless bench failover`: how long the game pauses when the host fails, and whether anything is lost. Each node is a
 * real process with a bot. In each round the host is killed, suspended or shut down, and then brought back.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { games } from "../../../showcase/games/BuiltIn.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as Figures from "../../cli/Figures.ts"
import * as OptionChecks from "../../cli/OptionChecks.ts"
import type { Chosen } from "../../rules/OwnGame.ts"
import * as Against from "./Against.ts"
import * as Report from "./failover/Report.ts"
import * as Rounds from "./failover/Rounds.ts"
import * as FailoverServers from "./FailoverServers.ts"
import * as LanNetwork from "./lan/LanNetwork.ts"
import * as LossyLoopback from "./lan/LossyLoopback.ts"
import * as NodeProcess from "./NodeProcess.ts"
import * as Transport from "./Transport.ts"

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
  journal: Options.boolean("journal").pipe(Options.withDescription("in a mesh: every node keeps a journal on disk")),
  against: Against.option,
  noSpares: Options.boolean("no-spares").pipe(Options.withDescription(
    "in a mesh: starts each replacement when it is needed, and also measures its pre-emption of the host"
  ))
}
type Given = Command.Command.ParseConfig<typeof options>

type InMesh = Command.Command.ParseConfig<typeof rounds> & Rounds.Options & Partial<Pick<Given, "against">>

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
      Figures.printReport(given, FailoverServers.describe, FailoverServers.isSound)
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
  Against.builds(given.against ?? Option.none()).pipe(
    Effect.flatMap((builds) => Rounds.run(given, linked, builds)),
    Effect.map((measured) => Report.of(given, linked.name, measured)),
    Effect.flatMap(Figures.printReport(given, Report.describe, Report.isSound))
  )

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
const problemOf = ({ against, game, journal, loss, mode, shape, transport }: Given): string | null => {
  if (mode === "silent" && process.platform === "win32") {
    return "Windows cannot suspend a process. Omit --mode silent."
  }
  if (loss > 0 && Option.isSome(transport)) return "Packet loss is only measured over UDP. Omit --transport."
  if (journal && shape === "cluster") return "Journals are only measured in a mesh. Omit --journal."
  if (Option.isSome(against) && (shape === "cluster" || Option.getOrNull(game)?.file !== undefined)) {
    return "Builds are only compared in a mesh that plays gather. Omit --against."
  }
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
