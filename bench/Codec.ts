/**
 * `npm run bench -- codec`: what a view takes on its way to a screen, in bytes and in time, as MessagePack and as bits. Our own
 * games, played by their bots.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect } from "effect"
import * as Figures from "../src/programs/Figures.ts"
import * as OptionChecks from "../src/programs/OptionChecks.ts"
import { subjects, type View, viewsOf, type Way, waysOf } from "./codec/Ways.ts"

const options = {
  seconds: OptionChecks.count("seconds", 5, 600, 30, "how long each game is played, in its own time"),
  rounds: OptionChecks.count("rounds", 1, 1_000, 20, "how often all of that is written and read"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

export const command = Command.make("codec", options, ({ json, rounds, seconds }) =>
  Effect.suspend(() => {
    const report = measure(seconds, rounds)
    return Console.log(json ? JSON.stringify(report, null, 2) : describe(report))
  })).pipe(Command.withDescription("Measures bytes and time of views on their way, as MessagePack and as bits."))

/** All views are sent, or as many as make 20 a second. */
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
    // In the first half it is still being compiled.
    return Figures.distribution(times.slice(rounds), 1).p50!
  }
  return {
    /** Of all ticks, those without news included. */
    bytes: Math.round(messages.reduce((sum, { bytes }) => sum + bytes, 0) / pairs.length * 10) / 10,
    newsPercent: Math.round(messages.filter(({ bytes }) => bytes > 0).length / pairs.length * 100),
    writeUs: each((at) => write(pairs[at]!.view, pairs[at]!.base)),
    readUs: each((at) => read(messages[at]!.message, messages[at]!.base)),
    garbageBytes: garbageOf((at) => write(pairs[at]!.view, pairs[at]!.base))
  }
}

/** What one write leaves on the heap: the median of short batches, as a collection within one of them would count against it. */
const garbageOf = (act: (at: number) => void): number => {
  const [batches, size] = [101, 100]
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
    ["", "bytes a tick", "ticks with news", "µs to write", "µs to read", "garbage of a write"],
    ...report.map(({ bytes, game, garbageBytes, hz, newsPercent, players, readUs, way, writeUs }) => [
      `${game}, ${players} players, ${hz} Hz: ${way}`,
      `${bytes}`,
      `${newsPercent} %`,
      `${writeUs}`,
      `${readUs}`,
      `${garbageBytes} B`
    ])
  ])
