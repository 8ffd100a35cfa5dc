/**
 * `hostless bench hosted`: what a server costs that hosts rooms for browsers: a real server process, and real WebSocket screens in
 * this one.
 */
import { Command, Options } from "@effect/cli"
import { Effect, Option } from "effect"
import { writeFileSync } from "node:fs"
import { pongRules } from "../../games/pong/Board.ts"
import * as ExitCode from "../ExitCode.ts"
import * as Figures from "../Figures.ts"
import * as OptionChecks from "../OptionChecks.ts"
import { chart } from "./hosted/Chart.ts"
import type { Load } from "./hosted/Contender.ts"
import * as Hostless from "./hosted/Hostless.ts"
import { measure, type Measured } from "./hosted/Measuring.ts"
import * as Others from "./hosted/Others.ts"
import { BenchError } from "./NodeProcess.ts"

const options = {
  game: Options.choice("game", ["gather", "pong"] as const).pipe(
    Options.withDescription("what is played; by default gather"),
    Options.withDefault("gather" as const)
  ),
  rooms: OptionChecks.count("rooms", 1, 1_000, 28, "how many rooms are played in"),
  players: OptionChecks.optional(
    OptionChecks.integer("players", 1, 16),
    "N",
    "how many play in each; by default 8, and 4 of pong"
  ),
  hz: OptionChecks.count("hz", 1, 240, 60, "ticks a second"),
  inputsPerSecond: OptionChecks.count("inputs-per-second", 1, 60, 2, "how often a player runs in another direction"),
  seconds: OptionChecks.count("seconds", 1, 3_600, 15, "how long is measured"),
  beside: OptionChecks.optional(
    Options.text("beside"),
    "LIST",
    `other servers that get the same load in turns, in a clone: ${Others.names.join(",")}`
  ),
  rounds: OptionChecks.count("rounds", 1, 100, 1, "how often each server has its turn"),
  chart: OptionChecks.optional(Options.text("chart"), "FILE", "draws the report as SVG"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}
type Given = Command.Command.ParseConfig<typeof options>

export const command = Command.make("hosted", options, (given) =>
  Effect.scoped(run(given)).pipe(
    Effect.tap(Figures.tell(given, describe, () => true)),
    Effect.flatMap((report) => Option.isNone(given.chart) ? Effect.void : draw(given.chart.value, report)),
    Effect.catchTag("BenchError", ExitCode.complain)
  )).pipe(Command.withDescription("Measures what a server costs that hosts many rooms for browsers."))

const checked = Effect.fnUntraced(function*({ beside, game, hz, inputsPerSecond, rooms, seconds, ...given }: Given) {
  const { seatsMax, seatsMin } = pongRules
  const players = Option.getOrElse(given.players, () => game === "pong" ? seatsMax : 8)
  if (game === "pong" && (players < seatsMin || players > seatsMax)) {
    return yield* new BenchError({ detail: `Pong is played by ${seatsMin} to ${seatsMax}, not by ${players}.` })
  }
  const asked = Option.getOrUndefined(beside)?.split(",") ?? []
  const others = Others.names.filter((name) => asked.includes(name))
  if (others.length < asked.length) {
    return yield* new BenchError({ detail: `--beside takes ${Others.names.join(", ")} or both, with a comma between.` })
  }
  yield* Effect.forEach(others, Others.find)
  return { load: { game, rooms, players, hz, inputsPerSecond, seconds } satisfies Load, others }
})

/** The round in which the server took the median of processor time. */
const typical = (rounds: ReadonlyArray<Measured>): Measured =>
  rounds.toSorted((a, b) => (a.cpuCores ?? 0) - (b.cpuCores ?? 0))[rounds.length >> 1]!

/** hostless over the other one, round by round. */
const ratios = (
  ours: ReadonlyArray<Measured>,
  theirs: ReadonlyArray<Measured>,
  of: "cpuCores" | "bytesPerClientPerSecond"
) =>
  ours.flatMap(({ [of]: own }, round) => {
    const other = theirs[round]![of]
    return own === null || other === null ? [] : [Number((own / other).toFixed(2))]
  })

const run = Effect.fnUntraced(function*(given: Given) {
  const { load, others } = yield* checked(given)
  const ours: Array<Measured> = []
  const theirs = others.map((name) => ({ name, rounds: [] as Array<Measured> }))
  const servers = [{ name: "hostless" as const, rounds: ours }, ...theirs]
  const turns = given.rounds * servers.length
  for (let turn = 0; turn < turns; turn++) {
    const { name, rounds } = servers[turn % servers.length]!
    Figures.progress(turn, turns, `${name} hosts`)
    const server = name === "hostless" ? Hostless.start(load) : Others.start(name, load)
    rounds.push(yield* Effect.scoped(Effect.flatMap(server, (started) => measure(started, load))))
  }
  Figures.progress(turns, turns, "measured")
  const beside = theirs.map(({ name, rounds }) => ({
    name,
    ...typical(rounds),
    cpuRatios: ratios(ours, rounds, "cpuCores"),
    bytesRatios: ratios(ours, rounds, "bytesPerClientPerSecond")
  }))
  return { ...load, ...typical(ours), beside }
})

type Report = Effect.Effect.Success<ReturnType<typeof run>>

const titleOf = ({ game, hz, inputsPerSecond, players, rooms }: Report): string =>
  `${rooms} rooms of ${game} at ${hz} Hz with ${players} players each, ${inputsPerSecond} inputs a second from each player`

const draw = (file: string, report: Report) =>
  Effect.try({
    try: () => writeFileSync(file, chart(titleOf(report), [{ ...report, name: "hostless" }, ...report.beside])),
    catch: (error) => new BenchError({ detail: ExitCode.unwritable(file, error, "--chart") })
  })

const describe = (report: Report): string => {
  const { beside } = report
  const row = (
    title: string,
    of: (server: Measured) => string | number
  ) => [title, ...[report, ...beside].map((server) => `${of(server)}`)]
  const pair = ({ p50, p99 }: Measured["lateMs"]): string => `${Figures.cell(p50)} / ${Figures.cell(p99)}`
  return [
    titleOf(report),
    Figures.table([
      ["", "hostless", ...beside.map(({ name }) => name)],
      row("processor (cores)", ({ cpuCores }) => Figures.cell(cpuCores)),
      row("memory (MB)", ({ rssMb }) => rssMb),
      row("to each player, bytes a second", (server) => server.bytesPerClientPerSecond),
      row("to each player, messages a second", (server) => server.messagesPerClientPerSecond),
      row("ticks late, p50 / p99 (ms)", ({ lateMs }) => pair(lateMs)),
      row("a process that only waits (ms)", ({ waitingLateMs }) => pair(waitingLateMs)),
      row("input to view, p50 / p99 (ms)", ({ latencyMs }) => pair(latencyMs))
    ]),
    ...beside.map(({ bytesRatios, cpuRatios, name }) =>
      `hostless over ${name}, round by round: processor ${cpuRatios.join(", ")}; bytes ${bytesRatios.join(", ")}`
    )
  ].join("\n\n")
}
