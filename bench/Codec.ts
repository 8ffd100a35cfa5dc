/**
 * `npm run bench -- codec`: the size and encoding time of views, as MessagePack and bit-packed. Uses the built-in
 * games, played by their bots.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect } from "effect"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import { subjects, type View, viewsOf, type Way, waysOf } from "./codec/Ways.ts"

const options = {
  seconds: OptionChecks.count("seconds", 5, 600, 30, "how long to play each game, in game time"),
  rounds: OptionChecks.count("rounds", 1, 1_000, 20, "how many times to encode and decode the views"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

export const command = Command.make("codec", options, ({ json, rounds, seconds }) =>
  Effect.suspend(() => {
    const report = measure(seconds, rounds)
    return Console.log(json ? JSON.stringify(report, null, 2) : describe(report))
  })).pipe(Command.withDescription("Measures the size and encoding time of views, as MessagePack and bit-packed."))

/** Either every view is sent, or 20 per second. */
const rates = [60, 20] as const

const measure = (seconds: number, rounds: number) =>
  subjects.flatMap((subject) =>
    rates.flatMap((hz) => {
      const every = subject.game.tickRate / hz
      const views = viewsOf(subject, seconds, every)
      return waysOf(subject).map((way) => ({
        game: subject.game.name,
        players: subject.players,
        hz,
        way: way.name,
        ...measureWay(way, views, every, rounds)
      }))
    })
  )

const measureWay = (
  { base, read, taken, write }: Way,
  views: ReadonlyArray<View>,
  every: number,
  rounds: number
) => {
  const pairs = views.slice(1).map((view, at) => ({ view, base: base(views[at]!, every) }))
  const messages = pairs.map(({ base, view }) => ({ bytes: write(view, base), message: taken(), base }))
  const each = (act: (at: number) => void): number => {
    const times = Array.from({ length: 2 * rounds }, () => {
      const start = performance.now()
      for (let at = 0; at < pairs.length; at++) act(at)
      return (performance.now() - start) * 1_000 / pairs.length
    })
    // Skip the first half, in which the JIT is still warming up.
    return Figures.distribution(times.slice(rounds), 1).p50!
  }
  return {
    /** Averaged over all ticks, including those without changes. */
    bytes: Math.round(messages.reduce((sum, { bytes }) => sum + bytes, 0) / pairs.length * 10) / 10,
    newsPercent: Math.round(messages.filter(({ bytes }) => bytes > 0).length / pairs.length * 100),
    writeUs: each((at) => write(pairs[at]!.view, pairs[at]!.base)),
    readUs: each((at) => read(messages[at]!.message, messages[at]!.base)),
    garbageBytes: garbageOf((at) => write(pairs[at % pairs.length]!.view, pairs[at % pairs.length]!.base))
  }
}

/** Heap allocation per write. It is the median of short batches, because a garbage collection would distort a batch. */
const garbageOf = (act: (at: number) => void): number => {
  const batches = 101
  const size = 100
  const left = Array.from({ length: batches }, () => {
    const before = process.memoryUsage().heapUsed
    for (let at = 0; at < size; at++) act(at)
    return (process.memoryUsage().heapUsed - before) / size
  })
  return Figures.distribution(left, 0).p50!
}

type Report = ReturnType<typeof measure>

const describe = (report: Report): string =>
  Figures.table([
    ["", "bytes per tick", "ticks with changes", "µs to write", "µs to read", "garbage per write"],
    ...report.map(({ bytes, game, garbageBytes, hz, newsPercent, players, readUs, way, writeUs }) => [
      `${game}, ${players} players, ${hz} Hz: ${way}`,
      `${bytes}`,
      `${newsPercent} %`,
      `${writeUs}`,
      `${readUs}`,
      `${garbageBytes} B`
    ])
  ])
