/** `npm run bench -- lab`: the lab's speed in Chromium, and the cost of tracing on a real host. */
import { Command, Options } from "@effect/cli"
import { Effect } from "effect"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import { inBrowser } from "./lab/InBrowser.ts"
import { sideBySide } from "./SideBySide.ts"

const options = {
  trace: Options.boolean("trace").pipe(
    Options.withDescription("measures hosts with and without a trace instead; needs Linux")
  ),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

const describe = (report: object): string =>
  Figures.table([["", ""], ...Object.entries(report).map((row) => row.map(String))])

export const command = Command.make("lab", options, (given) =>
  Effect.gen(function*() {
    Figures.progress(0, 1, "measuring")
    const report = given.trace
      ? yield* sideBySide("a trace", 3, (has) => ["--bots", "1", ...(has ? [] : ["--no-trace"])])
      : yield* inBrowser
    Figures.progress(1, 1, "measured")
    yield* Figures.printReport(given, describe, () => true)(report)
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Measures the lab's speed in Chromium, or the cost of tracing on a node.")
  )
