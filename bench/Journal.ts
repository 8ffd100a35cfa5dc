/** `npm run bench -- journal`: a journal's CPU and disk cost, and the speed of its replays. */
import { Command, Options } from "@effect/cli"
import { Effect, Option } from "effect"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import { manyRooms } from "./journal/Costs.ts"
import { aMillion, anHour } from "./journal/Hours.ts"
import { sideBySide } from "./SideBySide.ts"

const names = ["tick", "rooms", "hour", "diff"] as const

const options = {
  only: OptionChecks.optional(
    Options.choice("only", names),
    "PART",
    `one of ${names.join(", ")}; the first two need Linux`
  ),
  out: OptionChecks.optional(Options.text("out"), "FILE", "where to write the one-hour replay"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

const describe = (report: object): string =>
  Figures.table([["", ""], ...Object.entries(report).map((row) => row.map(String))])

export const command = Command.make("journal", options, (given) =>
  Effect.gen(function*() {
    const parts = {
      tick: sideBySide("a journal", 1, (has, directory) => ["--bots", "8", ...(has ? ["--data-dir", directory] : [])]),
      rooms: manyRooms(100),
      hour: Effect.sync(() => anHour(Option.getOrNull(given.out))),
      diff: Effect.sync(aMillion)
    }
    const chosen = Option.isSome(given.only) ? [given.only.value] : names
    const report = {}
    for (const [at, name] of chosen.entries()) {
      Figures.progress(at, chosen.length, name)
      Object.assign(report, yield* parts[name])
    }
    Figures.progress(chosen.length, chosen.length, "measured")
    yield* Figures.printReport(given, describe, () => true)(report)
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Measures a journal's CPU time and size, and the speed of its replays.")
  )
