/** `hostless bench cluster`: the cost of rooms on runners and gateways, and what happens to them when runners fail. */
import { Command, Options } from "@effect/cli"
import { Effect, Option, Struct } from "effect"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as Others from "../src/programs/measure/bench/hosted/Others.ts"
import { BenchError, type NodeProcess } from "../src/programs/measure/bench/NodeProcess.ts"
import { Gather } from "../src/showcase/games/gather/Gather.ts"
import * as Colyseus from "./cluster/Colyseus.ts"
import * as Crowd from "./cluster/Crowd.ts"
import * as Machines from "./cluster/Machines.ts"
import * as Rounds from "./cluster/Rounds.ts"

const options = {
  runners: OptionChecks.count("runners", 1, 16, 3, "number of runners"),
  gateways: OptionChecks.count("gateways", 1, 16, 2, "number of gateways"),
  rooms: OptionChecks.count("rooms", 1, 900, 100, "number of Gather rooms, at 60 Hz"),
  players: OptionChecks.count("players", 1, 8, 8, "players per room; each turns twice a second"),
  seconds: OptionChecks.count(
    "seconds",
    1,
    600,
    10,
    "length of the warm-up, and of the cost measurement after it"
  ),
  kill: OptionChecks.count(
    "kill",
    0,
    1_000,
    0,
    "number of runner failures after the measurement, on each runner in turn"
  ),
  mode: Options.choice("mode", Struct.keys(Rounds.signals)).pipe(
    Options.withDescription(
      "how a runner fails: kill, silent (suspended), drain (shut down), both (two killed at once) (default: kill)"
    ),
    Options.withDefault("kill" as const)
  ),
  storage: Machines.storageOption,
  beside: OptionChecks.optional(
    Options.choice("beside", ["colyseus"]),
    "NAME",
    "also runs the same load and kills on colyseus; needs a clone and redis-server"
  ),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}
type Given = Command.Command.ParseConfig<typeof options>

const measure = Effect.fnUntraced(
  function*({ gateways, kill, mode, players, rooms, runners, seconds, storage }: Given) {
    Figures.progress(0, kill + 1, "starting and warming up")
    const machines = yield* Machines.make({ runners, gateways, storage })
    const crowd = yield* Crowd.make(machines.gateways.map(({ page }) => page), rooms, players)
    const received = Rounds.metric(machines.gateways, "hostless_gateway_received_bytes_total")
    const cores = (nodes: ReadonlyArray<NodeProcess>) => Rounds.cores(nodes.map(({ child }) => child.pid!), seconds)
    const before = yield* Effect.delay(received, seconds * 1_000)
    const cpuCores = yield* Effect.all(
      { runners: cores(machines.runners), gateways: cores(machines.gateways) },
      { concurrency: 2 }
    )
    const bytes = (yield* received) - before
    const rounds = yield* Effect.forEach(Array(kill).keys(), (turn) => {
      Figures.progress(turn + 1, kill + 1, mode)
      return Rounds.round(machines, crowd, mode, turn)
    })
    Figures.progress(kill + 1, kill + 1, "measured")
    const all = (what: keyof typeof rounds[number]) => rounds.flatMap((round) => round[what])
    const missed = [...all("back"), ...(mode === "drain" ? all("own") : [])].map((ms) =>
      Math.max(0, Math.floor(ms * Gather.tickRate / 1_000) - 1)
    )
    const { ticksLost, ...account } = crowd.account
    return {
      runners,
      gateways,
      rooms,
      players,
      mode,
      kills: kill,
      cpuCores,
      bytesPerRoomAndGatewayPerSecond: Math.round(bytes / seconds / rooms / Math.min(gateways, players)),
      interregnumMs: Figures.distribution(all("own")),
      othersLongestPauseMs: Figures.distribution(all("others")),
      calmLongestPauseMs: Figures.distribution(all("calm")),
      plannedMoves: {
        count: missed.length,
        withoutMissedTick: missed.filter((ticks) => ticks === 0).length,
        missedTicksMax: Math.max(0, ...missed)
      },
      ticksLost: Figures.distribution(ticksLost),
      ...account
    }
  },
  Effect.scoped
)

const run = Effect.fnUntraced(function*(given: Given) {
  if (given.kill > 0 && given.runners < (given.mode === "both" ? 3 : 2)) {
    return yield* new BenchError({ detail: "No runner would survive. Raise --runners." })
  }
  if (Option.isSome(given.beside)) yield* Others.find("colyseus")
  return { ...yield* measure(given), colyseus: Option.isSome(given.beside) ? yield* Colyseus.measure(given) : null }
})

export type Report = Effect.Effect.Success<ReturnType<typeof run>>

const describe = ({ colyseus, cpuCores, plannedMoves: moves, ...report }: Report): string =>
  [
    `${report.rooms} rooms of ${report.players} on ${report.runners} runners and ${report.gateways} gateways`,
    `cores: runners ${cpuCores.runners}, gateways ${cpuCores.gateways}; ${report.bytesPerRoomAndGatewayPerSecond} bytes per second per room and gateway`,
    ...(report.kills === 0 ? [] : [
      Figures.table([
        Figures.titles(`${report.kills} times ${report.mode}`),
        Figures.row("rooms of that runner: failover time, ms", report.interregnumMs),
        Figures.row("other rooms: longest pause, ms", report.othersLongestPauseMs),
        Figures.row("all rooms before the failure: longest pause, ms", report.calmLongestPauseMs),
        Figures.row("ticks lost", report.ticksLost)
      ]),
      `${moves.withoutMissedTick} of ${moves.count} planned moves missed no tick, and none more than ${moves.missedTicksMax}`
    ]),
    `${report.acknowledged} inputs acknowledged: ${report.undone} undone, ${report.disputed} lost or duplicated; ${report.disconnected} players disconnected`,
    ...(colyseus === null
      ? []
      : [
        `Colyseus: ${colyseus.cpuCores} cores; the killed servers had ${colyseus.roomsOfKilled} rooms, and ${colyseus.roomsGone} were lost`
      ])
  ].join("\n")

const isSound = ({ disconnected, disputed, mode, ticksLost, undone }: Report): boolean =>
  disconnected === 0 && (mode === "both" || disputed + undone + ticksLost.samples === 0)

export const command = Command.make(
  "cluster",
  options,
  (given) =>
    run(given).pipe(Effect.flatMap(Figures.printReport(given, describe, isSound)), Effect.catchAll(ExitCode.complain))
).pipe(Command.withDescription("Measures rooms on runners and gateways, and kills runners under that load."))
