/** `hostless bench tabs`: failover between browser tabs, beside the time that Trystero takes to notice a lost tab. */
import { Command, Options } from "@effect/cli"
import { Console, Effect } from "effect"
import type { Browser } from "playwright-core"
import { BenchError } from "../src/programs/bench/NodeProcess.ts"
import * as ExitCode from "../src/programs/ExitCode.ts"
import * as Figures from "../src/programs/Figures.ts"
import * as OptionChecks from "../src/programs/OptionChecks.ts"
import * as Chromium from "./Chromium.ts"
import * as Hostless from "./tabs/Hostless.ts"
import * as Site from "./tabs/Site.ts"
import { endings } from "./tabs/Tab.ts"
import * as Trystero from "./tabs/Trystero.ts"

const options = {
  tabs: OptionChecks.count("tabs", 2, 8, 3, "the number of tabs"),
  rounds: OptionChecks.count("rounds", 0, 80, 10, "how often the hosting tab ends in each way"),
  trysteroRounds: OptionChecks.count("trystero-rounds", 0, 100, 3, "the same for a tab of Trystero"),
  seconds: OptionChecks.count("seconds", 1, 600, 10, "how long the tick rate is measured"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}
type Given = Command.Command.ParseConfig<typeof options>

const flags = [
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
  "--disable-features=WebRtcHideLocalIpsWithMdns,WebUIOmniboxPopup,WebUIOmniboxAimPopup",
  // Pages may then use every interface, so WebRTC works on a machine that has only loopback.
  "--allow-loopback-in-peer-connection",
  "--use-fake-ui-for-media-stream"
]

const measure = async (browser: Browser, url: string, { rounds, seconds, tabs, trysteroRounds }: Given) => {
  const samples = endings.map((ending) => ({
    ending,
    failovers: [] as Array<{ readonly pauseMs: number; readonly resumedMs: number }>,
    noticesMs: [] as Array<number>
  }))
  const total = endings.length * (rounds + trysteroRounds)
  let done = 0
  const game = await Hostless.start(browser, url, tabs)
  const { intervalsMs, perSecond } = await game.pace(seconds)
  for (let round = 0; round < rounds; round++) {
    for (const { ending, failovers } of samples) {
      failovers.push(await game.failover(ending))
      Figures.progress(++done, total, `hosting tab ${ending}`)
    }
  }
  await game.stop()
  for (let round = 0; round < trysteroRounds; round++) {
    for (const { ending, noticesMs } of samples) {
      noticesMs.push(await Trystero.noticeMs(browser, url, tabs, ending))
      Figures.progress(++done, total, `Trystero tab ${ending}`)
    }
  }
  return {
    tabs,
    ticksPerSecond: Number(perSecond.toFixed(1)),
    intervalMs: Figures.distribution(intervalsMs, 0),
    joinMs: Figures.distribution(game.joinsMs, 0),
    endings: samples.map(({ ending, failovers, noticesMs }) => ({
      ending,
      pauseMs: Figures.distribution(failovers.map(({ pauseMs }) => pauseMs), 0),
      resumedMs: Figures.distribution(failovers.map(({ resumedMs }) => resumedMs), 0),
      trysteroMs: Figures.distribution(noticesMs, 0)
    }))
  }
}

const describe = (report: Awaited<ReturnType<typeof measure>>): string =>
  [
    `${report.tabs} tabs play a small game at 60 Hz without drawing it. The slowest gets ${report.ticksPerSecond} ticks per second.`,
    Figures.table([
      Figures.titles("milliseconds"),
      Figures.row("between two ticks", report.intervalMs),
      Figures.row("from the link to the first view", report.joinMs),
      ...report.endings.flatMap(({ ending, pauseMs, resumedMs, trysteroMs }) => [
        Figures.row(`${ending}: pause in play`, pauseMs),
        Figures.row(`${ending}: until play resumes`, resumedMs),
        Figures.row(`${ending}: until Trystero notices`, trysteroMs)
      ]).filter((row) => row.at(-1) !== "0")
    ]),
    "A closed tab gets beforeunload and pagehide, a dismissed one only pagehide, and a killed one SIGKILL.\n"
    + "\"Until\" counts from the command that ends the tab."
  ].join("\n\n")

const run = Effect.fnUntraced(function*(given: Given) {
  const trysteroRounds = Site.hasTrystero() ? given.trysteroRounds : 0
  if (trysteroRounds < given.trysteroRounds) {
    yield* Console.error("Trystero is left out. To compare with it, run \"npm ci --prefix bench/trystero\".")
  }
  const url = yield* Site.serve(trysteroRounds > 0)
  const browser = yield* Chromium.launch(...flags)
  return yield* Effect.tryPromise({
    try: () => measure(browser, url, { ...given, trysteroRounds }),
    catch: (error) => new BenchError({ detail: `The tabs stopped playing: ${error}` })
  })
})

export const command = Command.make("tabs", options, (given) =>
  Effect.scoped(run(given)).pipe(
    Effect.flatMap(Figures.printReport(given, describe, () => true)),
    Effect.catchAll(ExitCode.complain)
  )).pipe(Command.withDescription("Measures failover between browser tabs, beside Trystero."))
