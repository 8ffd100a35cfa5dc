/**
 * `hostless bench hosted`: the cost of a server that hosts rooms for browsers. The server is a real process, and the
 * WebSocket clients run in this one.
 */
import { Command, Options } from "@effect/cli"
import { Effect, Option } from "effect"
import { writeFileSync } from "node:fs"
import { pongRules } from "../../../showcase/games/pong/Board.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as Figures from "../../cli/Figures.ts"
import * as OptionChecks from "../../cli/OptionChecks.ts"
import * as OutputFile from "../../cli/OutputFile.ts"
import * as Against from "./Against.ts"
import type { Load } from "./hosted/Contender.ts"
import * as Hostless from "./hosted/Hostless.ts"
import { measure, type Measured } from "./hosted/Measuring.ts"
import * as Others from "./hosted/Others.ts"
import { BenchError } from "./NodeProcess.ts"

const panels = [
  ["bytesPerClientPerSecond", "bytes per second per player"],
  ["messagesPerClientPerSecond", "messages per second per player"],
  ["cpuCores", "CPU, cores"]
] as const

/** In pixels. */
const left = 90
const top = 64
const panelWidth = 230
const barWidth = 170
const rowHeight = 28

/** A bar chart that compares servers, for the docs. Returns SVG, with the first server highlighted. */
const chart = (title: string, servers: ReadonlyArray<Measured & { readonly name: string }>): string => {
  const text = (x: number, y: number, words: string | number) => `<text x="${x}" y="${y}">${words}</text>`
  const bars = panels.flatMap(([figure, name], panel) => {
    const x = left + panel * panelWidth
    const values = servers.map((server) => server[figure] ?? 0)
    return [
      text(x, top - 8, name),
      ...values.map((value, row) => {
        const y = top + row * rowHeight
        const width = Math.round(barWidth * value / (Math.max(...values) || 1))
        return `<rect x="${x}" y="${y}" width="${width}" height="20" rx="3" fill="${
          row === 0 ? "#f0a91b" : "#a79eb5"
        }"/>`
          + text(x + width + 6, y + 15, value)
      })
    ]
  })
  const size = `${left + panels.length * panelWidth} ${top + servers.length * rowHeight + 8}`
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${size}" font-family="sans-serif" font-size="13" fill="#241f31">`,
    `<rect width="100%" height="100%" rx="8" fill="#fbf6ea"/><g font-weight="bold">${text(16, 26, title)}</g>`,
    ...servers.map(({ name }, row) => text(16, top + row * rowHeight + 15, name)),
    ...bars,
    "</svg>\n"
  ].join("\n")
}

const options = {
  game: Options.choice("game", ["gather", "pong"] as const).pipe(
    Options.withDescription("the game (default: gather)"),
    Options.withDefault("gather" as const)
  ),
  rooms: OptionChecks.count("rooms", 1, 1_000, 28, "number of rooms"),
  players: OptionChecks.optional(
    OptionChecks.integer("players", 1, 16),
    "N",
    "players per room (default: 8, or 4 for pong)"
  ),
  hz: OptionChecks.count("hz", 1, 240, 60, "ticks per second"),
  inputsPerSecond: OptionChecks.count("inputs-per-second", 1, 60, 2, "direction changes per player and second"),
  seconds: OptionChecks.count("seconds", 1, 3_600, 15, "length of the measurement"),
  warmUp: OptionChecks.count("warm-up", 1, 3_600, 25, "seconds of play before the measurement"),
  beside: OptionChecks.optional(
    Options.text("beside"),
    "LIST",
    `other servers to run under the same load; needs a clone: ${Others.names.join(",")}`
  ),
  storage: OptionChecks.optional(
    Options.text("storage"),
    "URL",
    "also measures hostless on this storage: embedded, or the URL of a PostgreSQL database for tests"
  ),
  against: Against.option,
  rounds: OptionChecks.count("rounds", 1, 100, 1, "number of runs per server"),
  chart: OptionChecks.optional(Options.text("chart"), "FILE", "writes the report as an SVG chart"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}
type Given = Command.Command.ParseConfig<typeof options>

const chartFile: OutputFile.Kind = { kind: "a chart", option: "--chart", startsLike: (start) => start.includes("<svg") }

export const command = Command.make(
  "hosted",
  options,
  (given) => Effect.catchTag(manyRooms(given), "BenchError", ExitCode.complain)
).pipe(Command.withDescription("Measures the cost of a server that hosts many rooms for browsers."))

const manyRooms = (given: Given) =>
  Effect.transposeMapOption(given.chart, (file) => OutputFile.check(file, chartFile)).pipe(
    Effect.mapError((detail) => new BenchError({ detail })),
    Effect.zipRight(Effect.scoped(run(given))),
    Effect.tap(Figures.printReport(given, describe, () => true)),
    Effect.flatMap((report) => Option.isNone(given.chart) ? Effect.void : draw(given.chart.value, report))
  )

const checked = Effect.fnUntraced(function*({ beside, game, hz, inputsPerSecond, rooms, seconds, ...given }: Given) {
  const { seatsMax, seatsMin } = pongRules
  const players = Option.getOrElse(given.players, () => game === "pong" ? seatsMax : 8)
  if (game === "pong" && (players < seatsMin || players > seatsMax)) {
    return yield* new BenchError({ detail: `Pong needs ${seatsMin} to ${seatsMax} players, not ${players}.` })
  }
  const asked = Option.getOrUndefined(beside)?.split(",") ?? []
  const others = Others.names.filter((name) => asked.includes(name))
  if (others.length < asked.length) {
    return yield* new BenchError({
      detail: `--beside takes one or more of ${Others.names.join(", ")}, separated by commas.`
    })
  }
  yield* Effect.forEach(others, Others.find)
  return {
    load: { game, rooms, players, hz, inputsPerSecond, seconds, warmUpSeconds: given.warmUp } satisfies Load,
    others
  }
})

/** The round with the median CPU time. */
const typical = (rounds: ReadonlyArray<Measured>): Measured =>
  rounds.toSorted((a, b) => (a.cpuCores ?? 0) - (b.cpuCores ?? 0))[rounds.length >> 1]!

/** The ratio of hostless to the other server in each round. */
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
  const builds = yield* Against.builds(given.against)
  const { program } = builds[0]!
  const servers = [
    ...builds.map((build, at) => ({ name: at === 0 ? "hostless" : build.name, start: Hostless.start(load, build) })),
    ...Option.toArray(given.storage).map((storage) => ({
      name: "--storage",
      start: Hostless.start(load, { program, storage })
    })),
    ...others.map((name) => ({ name, start: Others.start(name, load) }))
  ].map((server) => ({ ...server, rounds: [] as Array<Measured> }))
  const turns = given.rounds * servers.length
  for (let turn = 0; turn < turns; turn++) {
    const { name, rounds, start } = servers[turn % servers.length]!
    Figures.progress(turn, turns, `${name} hosts`)
    rounds.push(yield* Effect.scoped(Effect.flatMap(start, (started) => measure(started, load))))
  }
  const ours = servers[0]!.rounds
  Figures.progress(turns, turns, "measured")
  const beside = servers.slice(1).map(({ name, rounds }) => ({
    name,
    ...typical(rounds),
    cpuRatios: ratios(ours, rounds, "cpuCores"),
    bytesRatios: ratios(ours, rounds, "bytesPerClientPerSecond")
  }))
  return { ...load, ...typical(ours), beside }
})

type Report = Effect.Effect.Success<ReturnType<typeof run>>

const titleOf = ({ game, hz, inputsPerSecond, players, rooms }: Report): string =>
  `${rooms} rooms of ${game} at ${hz} Hz with ${players} players each, ${inputsPerSecond} inputs per second per player`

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
      row("CPU (cores)", ({ cpuCores }) => Figures.cell(cpuCores)),
      row("memory (MB)", ({ rssMb }) => rssMb),
      row("bytes per second per player", (server) => server.bytesPerClientPerSecond),
      row("messages per second per player", (server) => server.messagesPerClientPerSecond),
      row("tick lateness, p50 / p99 (ms)", ({ lateMs }) => pair(lateMs)),
      row("lateness of an idle process (ms)", ({ waitingLateMs }) => pair(waitingLateMs)),
      row("input to view, p50 / p99 (ms)", ({ latencyMs }) => pair(latencyMs))
    ]),
    ...beside.map(({ bytesRatios, cpuRatios, name }) =>
      `ratio of hostless to ${name} in each round: CPU ${cpuRatios.join(", ")}; bytes ${bytesRatios.join(", ")}`
    )
  ].join("\n\n")
}
