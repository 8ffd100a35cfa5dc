/** `hostless bench world`: one large room. Costs are given per tick, so a server that falls behind does not look cheap. */
import { Command, Options } from "@effect/cli"
import { Effect, Number as Num, Option } from "effect"
import * as ExitCode from "../../src/programs/cli/ExitCode.ts"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as OptionChecks from "../../src/programs/cli/OptionChecks.ts"
import type { Load } from "../../src/programs/measure/bench/hosted/Contender.ts"
import { keepTurning, processorSeconds, rounded } from "../../src/programs/measure/bench/hosted/Measuring.ts"
import { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"
import { type Row, select } from "./Rows.ts"
import * as Servers from "./Servers.ts"
import { type Role, rules, type Server, type Sight, type WorldPlayer } from "./Servers.ts"

type Pace = Pick<Load, "inputsPerSecond" | "seconds" | "warmUpSeconds">

/** How long a player stays, on average. */
const staySeconds = 60
const joinsAtOnce = 8

/** The players of one server. They leave when the scope closes. */
const crowdAt = Effect.fnUntraced(function*(server: Server, { inputsPerSecond }: Pace) {
  const all: Array<WorldPlayer> = []
  const present: Array<WorldPlayer> = []
  const sights: Array<Sight> = []
  let messages = 0
  yield* Effect.addFinalizer(() => Effect.sync(() => present.forEach((player) => player.close())))
  const join = (role: Role): Effect.Effect<WorldPlayer, BenchError> =>
    Effect.tryPromise(() => server.join(role)).pipe(
      Effect.timeout("1 minute"),
      Effect.mapError((error) =>
        new BenchError({ detail: `A player could not join ${server.name}: ${String(error.cause ?? error)}` })
      ),
      Effect.tap((player) => {
        const stop = keepTurning(player, { game: "gather", inputsPerSecond })
        const close = (): void => {
          stop()
          player.close()
        }
        player.socket.on("message", () => messages++)
        if (player.first !== null) sights.push(player.first)
        all.push(player)
        present.push({ ...player, close })
      })
    )
  const witness = yield* join("witness")
  return {
    join,
    sights,
    /** Replaces the player who has stayed longest, apart from the witness. Returns the bytes of the join. */
    replace: Effect.suspend(() => {
      present.splice(1, 1)[0]?.close()
      sights.push(witness.look!())
      return Effect.map(join("newcomer"), ({ tcp }) => tcp.bytesRead)
    }),
    dropped: (): number => present.filter(({ tcp }) => tcp.destroyed).length,
    counters: () => {
      sights.push(witness.look!())
      return {
        seconds: performance.now() / 1_000,
        ticks: sights.at(-1)!.tick,
        bytes: Num.sumAll(all.map(({ tcp }) => tcp.bytesRead)),
        messages,
        host: processorSeconds(server.pid),
        follower: server.followerPid === undefined ? null : processorSeconds(server.followerPid)
      }
    }
  }
})

/** Puts one world under load: players walk about, leave and join, and check what they see. */
const measure = Effect.fnUntraced(function*(server: Server, row: Row, pace: Pace) {
  const crowd = yield* crowdAt(server, pace)
  yield* Effect.replicateEffect(crowd.join("crowd"), row.players - 1, { concurrency: joinsAtOnce })
  // The number of joins is fixed, so that a slow server gets as many as a fast one.
  const play = (seconds: number): Effect.Effect<ReadonlyArray<number>, BenchError> => {
    const count = Math.max(1, Math.round(row.players * seconds / staySeconds))
    const joins = Array.from({ length: count }, (_, at) => Effect.delay(crowd.replace, 1_000 * seconds * at / count))
    return Effect.zipLeft(Effect.all(joins, { concurrency: "unbounded" }), Effect.sleep(1_000 * seconds), {
      concurrent: true
    })
  }
  yield* play(pace.warmUpSeconds)
  const before = crowd.counters()
  const joins = yield* play(pace.seconds)
  const after = crowd.counters()
  const rssMb = yield* server.rssMb

  if (crowd.dropped() > 0) {
    return yield* new BenchError({
      detail: `In ${row.name}, ${crowd.dropped()} players lost their connection to ${server.name}.`
    })
  }
  const [wrong] = (yield* rules).wrongSights(row, crowd.sights)
  if (wrong !== undefined) {
    return yield* new BenchError({ detail: `In ${row.name}, ${server.name} sent a wrong view of tick ${wrong.tick}.` })
  }
  const seconds = after.seconds - before.seconds
  const ticks = after.ticks - before.ticks
  if (ticks === 0) return yield* new BenchError({ detail: `In ${row.name}, no tick arrived from ${server.name}.` })
  const cpuMs = (of: "host" | "follower"): number | null =>
    after[of] === null || before[of] === null ? null : rounded(1_000 * (after[of] - before[of]) / ticks, 2)
  return {
    ticksPerSecond: rounded(ticks / seconds, 1),
    messagesPerClientPerSecond: rounded((after.messages - before.messages) / row.players / seconds, 1),
    bytesPerClientPerTick: rounded((after.bytes - before.bytes) / row.players / ticks, 1),
    bytesPerJoin: rounded(Num.sumAll(joins) / joins.length, 0),
    cpuMsPerTick: cpuMs("host"),
    followerCpuMsPerTick: cpuMs("follower"),
    rssMb: rounded(rssMb, 0),
    checkedViews: crowd.sights.length,
    objectsPerView: rounded(Num.sumAll(crowd.sights.map(({ objects }) => objects)) / crowd.sights.length, 0)
  }
})

type Measured = Effect.Effect.Success<ReturnType<typeof measure>>

interface Result extends Row {
  readonly hostless: Measured
  readonly colyseus: Measured | null
}

export interface Report {
  readonly rows: ReadonlyArray<Result>
}

/** The round with the median CPU time. */
const typical = (rounds: ReadonlyArray<Measured>): Measured | null =>
  rounds.toSorted((a, b) => (a.cpuMsPerTick ?? 0) - (b.cpuMsPerTick ?? 0))[rounds.length >> 1] ?? null

const run = Effect.fnUntraced(
  function*(rows: ReadonlyArray<Row>, pace: Pace & { readonly rounds: number }, isCompared: boolean) {
    if (isCompared) yield* Servers.colyseusPlayers
    const results: Array<Result> = []
    for (const row of rows) {
      Figures.progress(results.length, rows.length, row.name)
      const measured = (start: typeof Servers.hostless) =>
        Effect.scoped(Effect.flatMap(start(row), (server) => measure(server, row, pace)))
      const ours: Array<Measured> = []
      const theirs: Array<Measured> = []
      for (let round = 0; round < pace.rounds; round++) {
        ours.push(yield* measured(Servers.hostless))
        if (isCompared) theirs.push(yield* measured(Servers.colyseus))
      }
      results.push({ ...row, hostless: typical(ours)!, colyseus: typical(theirs) })
    }
    Figures.progress(rows.length, rows.length, "measured")
    return { rows: results } satisfies Report as Report
  }
)

const columns: ReadonlyArray<readonly [title: string, figure: keyof Measured, hasRatio?: true]> = [
  ["bytes per player and tick", "bytesPerClientPerTick", true],
  ["bytes per join", "bytesPerJoin"],
  ["CPU ms per tick", "cpuMsPerTick", true],
  ["ticks/s", "ticksPerSecond"],
  ["messages/s", "messagesPerClientPerSecond"],
  ["MB", "rssMb"]
]

const cellsOf = ({ colyseus, hostless }: Result): ReadonlyArray<string> =>
  columns.map(([, figure, hasRatio]) => {
    const ours = hostless[figure]
    const theirs = colyseus?.[figure] ?? null
    if (ours === null || theirs === null) return Figures.cell(ours)
    return `${ours} / ${theirs}${hasRatio ? ` = ${(ours / theirs).toFixed(2)}` : ""}`
  })

const describe = ({ rows }: Report): string =>
  [
    Figures.table([
      [rows[0]!.colyseus === null ? "hostless" : "hostless / colyseus", ...columns.map(([title]) => title)],
      ...rows.map((row) => [row.name, ...cellsOf(row)])
    ]),
    "The bytes per tick include the joins. Every view that was checked matched the true world.",
    ...rows.filter(({ isDurable }) => isDurable).map(({ hostless, name }) =>
      `In ${name}, the follower takes another ${Figures.cell(hostless.followerCpuMsPerTick)} ms per tick.`
    )
  ].join("\n\n")

const options = {
  rows: OptionChecks.optional(
    Options.text("rows"),
    "LIST",
    "the rows to run, such as near-2000-100, or near for all whose name starts with it (default: every row)"
  ),
  inputsPerSecond: OptionChecks.count("inputs-per-second", 1, 60, 2, "direction changes per player and second"),
  seconds: OptionChecks.count("seconds", 1, 3_600, 15, "length of the measurement"),
  warmUpSeconds: OptionChecks.count("warm-up", 1, 3_600, 25, "seconds of play before the measurement"),
  beside: OptionChecks.optional(
    Options.choice("beside", ["colyseus"]),
    "colyseus",
    "also runs Colyseus under the same load"
  ),
  rounds: OptionChecks.count("rounds", 1, 100, 1, "number of runs per server"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

export const command = Command.make("world", options, (given) =>
  select(Option.getOrUndefined(given.rows)).pipe(
    Effect.flatMap((rows) => run(rows, given, Option.isSome(given.beside))),
    Effect.flatMap(Figures.printReport(given, describe, () => true)),
    Effect.catchTag("BenchError", ExitCode.complain)
  )).pipe(Command.withDescription("Measures the cost of a server that hosts one large room."))
