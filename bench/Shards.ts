/** Simulates hours of a runner cluster in virtual time. */
import { Command, Options } from "@effect/cli"
import { Console, Effect } from "effect"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as Runs from "../src/tools/simulation/sharded/Runs.ts"

const options = {
  seed: OptionChecks.count("seed", 0, 1e9, 1, "the first run's seed"),
  seeds: OptionChecks.count("seeds", 1, 1e6, 10, "the number of runs"),
  seconds: OptionChecks.count("seconds", 1, 1_200, 120, "how long faults are injected in each run"),
  deploys: Options.boolean("deploys").pipe(
    Options.withDescription("deploys two new versions of a game with sleeping rooms during the faults")
  ),
  trace: Options.boolean("trace").pipe(
    Options.withDescription("prints faults, log lines and each version of the registry")
  )
}

export const command = Command.make(
  "shards",
  options,
  ({ deploys, seconds, seed, seeds, trace }) =>
    Effect.gen(function*() {
      let hours = 0
      let findings = 0
      for (let done = 0; done < seeds; done++) {
        const lines: Array<string> = []
        const outcome = (deploys ? Runs.runWithDeploys : Runs.run)(
          seed + done,
          seconds * 1_000,
          trace ? (line) => lines.push(line) : undefined
        )
        yield* Console.log([...lines, JSON.stringify(outcome)].join("\n"))
        hours += outcome.simulatedMs / 3_600_000
        findings += Number(outcome.finding !== null)
        Figures.progress(done + 1, seeds, `${hours.toFixed(1)} hours, ${findings} findings`)
        // Yield between runs, so that Ctrl+C is handled.
        yield* Effect.sleep(1)
      }
      if (findings > 0) yield* ExitCode.failed
    })
).pipe(
  Command.withDescription(
    "Simulates runners and gateways under kills, pauses, partitions and slow storage. Prints one JSON line per run."
  )
)
