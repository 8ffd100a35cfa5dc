/** How the arena feels over a long path, with `predict` on views and with prediction from the rules. */
import { Command, Options } from "@effect/cli"
import { Effect } from "effect"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as Template from "./arena/Template.ts"
import * as Match from "./feel/Match.ts"
import { methods } from "./feel/Rules.ts"

const jitterMs = 20
const paths: ReadonlyArray<Match.Path> = [
  ...[50, 100, 200].map((roundTripMs) => ({ roundTripMs, jitterMs, lossPercent: 2 })),
  { roundTripMs: 200, jitterMs, lossPercent: 0 }
]

const rows: ReadonlyArray<readonly [title: string, name: keyof Match.Report["figures"], digits: number]> = [
  ["inputs", "inputs", 0],
  ["key to frame, mean ms", "keyToFrameMs", 1],
  ["inputs on their predicted tick, %", "punctualPercent", 1],
  ["ticks predicted ahead", "depthTicks", 1],
  ["error of the own ship, mean", "ownError", 2],
  ["error of the own ship, p99", "ownErrorP99", 1],
  ["error of the other ships, mean", "othersError", 2],
  ["frames with a wrong own score, %", "wrongScorePercent", 2],
  ["predicted events cancelled, %", "cancelledPercent", 1],
  ["CPU per frame, µs", "frameMicros", 0],
  ["  in step or predict, µs", "rulesMicros", 0],
  ["  ratio", "ratioToRules", 2]
]

const describe = (reports: ReadonlyArray<Match.Report>): string =>
  Figures.table([
    ["round trip, loss", ...reports.map(({ path }) => `${path.roundTripMs} ms, ${path.lossPercent} %`)],
    ["prediction from", ...reports.map(({ method }) => method)],
    ...rows.map(([title, name, digits]) => [
      title,
      ...reports.map(({ figures }) => figures[name]?.toFixed(digits) ?? "–")
    ])
  ])

const options = {
  seconds: OptionChecks.count("seconds", 1, 3_600, 60, "how long each match is measured, in virtual time"),
  seed: OptionChecks.count("seed", 0, 1e9, 1, "the seed of the bots and the network"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

export const command = Command.make("feel", options, (given) =>
  Effect.gen(function*() {
    const { definition } = yield* Effect.scoped(Template.load)
    const reports: Array<Match.Report> = []
    for (const path of paths) {
      for (const method of methods) {
        reports.push(yield* Effect.promise(() => Match.play(definition, method, path, given)))
        Figures.progress(reports.length, paths.length * methods.length, "matches")
        // Yield between matches, so that Ctrl+C is handled.
        yield* Effect.sleep(1)
      }
    }
    yield* Figures.printReport(given, describe, (all) => all.every(({ figures }) => figures.inputs > 0))(reports)
  })).pipe(
    Command.withDescription(
      `Plays the arena over paths of 50 to 200 ms with ${jitterMs} ms of jitter, and compares both kinds of prediction.`
    )
  )
