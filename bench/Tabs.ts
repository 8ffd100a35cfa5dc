/**
 * `hostless bench tabs`: what play between browser tabs costs, beside a bare star of data channels, and their failover,
 * beside the time that Trystero takes to notice a lost tab.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { setTimeout as sleep } from "node:timers/promises"
import type { Browser } from "playwright-core"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import { BenchError } from "../src/programs/measure/bench/NodeProcess.ts"
import * as Chromium from "./Chromium.ts"
import * as Hostless from "./tabs/Hostless.ts"
import * as Pace from "./tabs/Pace.ts"
import * as Site from "./tabs/Site.ts"
import * as Star from "./tabs/Star.ts"
import { closeAll, endings, type Tab } from "./tabs/Tab.ts"
import * as Trystero from "./tabs/Trystero.ts"

const options = {
  tabs: OptionChecks.count("tabs", 2, 30, 3, "the number of tabs"),
  rate: OptionChecks.count("rate", 0, 60, 60, "ticks per second; with 0, nothing happens in the game and no tab ends"),
  replicas: OptionChecks.optional(OptionChecks.integer("replicas", 1, 30), "N", "how many tabs are replicas"),
  beside: OptionChecks.optional(
    Options.text("beside"),
    "DIR",
    "another built clone of hostless to compare with, from 0.6.0 on"
  ),
  warmUp: OptionChecks.count("warm-up", 0, 600, 5, "the seconds between the last join and the measurement"),
  rounds: OptionChecks.count("rounds", 0, 80, 10, "how often the hosting tab ends in each way"),
  trysteroRounds: OptionChecks.count("trystero-rounds", 0, 100, 3, "the same for a tab of Trystero"),
  seconds: OptionChecks.count("seconds", 1, 600, 10, "how long the tick rate and the costs are measured"),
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

interface Costs extends Pace.Pace {
  readonly joinMs?: Figures.Distribution
  readonly firstViewBytes?: number
}

const paceOf = async (browser: Browser, tabs: ReadonlyArray<Tab>, { seconds, warmUp }: Given): Promise<Pace.Pace> => {
  await sleep(1_000 * warmUp)
  return Pace.measure(browser, tabs, seconds)
}

const costsOf = async (
  browser: Browser,
  game: Awaited<ReturnType<typeof Hostless.start>>,
  given: Given
): Promise<Costs> => ({
  ...await paceOf(browser, game.tabs(), given),
  joinMs: Figures.distribution(game.joinsMs, 0),
  firstViewBytes: await game.firstViewBytes()
})

/** Names the step in its failure, which may be the browser's or the comparison's rather than the game's. */
const during = <A>(what: string, step: Promise<A>): Promise<A> =>
  step.catch((error: unknown) => {
    throw new BenchError({ detail: `Cannot ${what}: ${error instanceof Error ? error.message : error}` })
  })

/** The costs and failovers of one build. */
const measureGame = async (browser: Browser, site: Site.Site, given: Given, onFailover: (ending: string) => void) => {
  const game = await during(`open ${given.tabs} tabs of the game`, Hostless.start(browser, site, given.tabs))
  const costs = await during("measure the game's tabs", costsOf(browser, game, given))
  const samples = endings.map((ending) => ({
    ending,
    failovers: [] as Array<Awaited<ReturnType<typeof game.failover>>>
  }))
  for (let round = 0; round < given.rounds; round++) {
    for (const { ending, failovers } of samples) {
      failovers.push(await during(`measure the failover after the hosting tab was ${ending}`, game.failover(ending)))
      onFailover(ending)
    }
  }
  await closeAll(game.tabs())
  return {
    ...costs,
    joinMs: Figures.distribution(game.joinsMs, 0),
    endings: samples.map(({ ending, failovers }) => ({
      ending,
      pauseMs: Figures.distribution(failovers.map(({ pauseMs }) => pauseMs), 0),
      resumedMs: Figures.distribution(failovers.map(({ resumedMs }) => resumedMs), 0)
    }))
  }
}

const measure = async (browser: Browser, site: Site.Site, other: Site.Site | null, given: Given) => {
  const { rate, rounds, tabs, trysteroRounds } = given
  const samples = endings.map((ending) => ({ ending, noticesMs: [] as Array<number> }))
  const total = endings.length * (rounds * (other === null ? 1 : 2) + trysteroRounds)
  let done = 0
  const onFailover = (ending: string): void => Figures.progress(++done, total, `hosting tab ${ending}`)
  const ours = await measureGame(browser, site, given, onFailover)
  const beside = other && await during("measure the other clone", measureGame(browser, other, given, onFailover))
  for (let round = 0; round < trysteroRounds; round++) {
    for (const { ending, noticesMs } of samples) {
      noticesMs.push(
        await during(
          `measure Trystero with a tab that was ${ending}`,
          Trystero.noticeMs(browser, site.url, tabs, ending)
        )
      )
      Figures.progress(++done, total, `Trystero tab ${ending}`)
    }
  }
  const starTabs = await during("open the tabs of the bare star", Star.start(browser, site.url, tabs, rate))
  const star = await during("measure the bare star", paceOf(browser, starTabs, given))
  await closeAll(starTabs)
  return {
    tabs,
    rate,
    ...ours,
    star,
    beside,
    endings: ours.endings.map((one, at) => ({ ...one, trysteroMs: Figures.distribution(samples[at]!.noticesMs, 0) }))
  }
}

const costRows: ReadonlyArray<readonly [string, (costs: Costs) => number | null | undefined]> = [
  ["light clients or guests", (costs) => costs.lightClients],
  ["ticks per second, slowest tab", (costs) => costs.ticksPerSecond],
  ["CPU ms per second, whole browser", (costs) => costs.cpuMsPerSecond.total],
  ["  the host", (costs) => costs.cpuMsPerSecond.host],
  ["  each other replica", (costs) => costs.cpuMsPerSecond.follower],
  ["  each light client or guest", (costs) => costs.cpuMsPerSecond.light],
  ["messages sent per second, all tabs", (costs) => costs.messagesPerSecond],
  ["bytes in those messages", (costs) => costs.bytesPerSecond],
  ["ms to join, median", (costs) => costs.joinMs?.p50],
  ["ms to join, slowest", (costs) => costs.joinMs?.max],
  ["gzipped bytes before the last tab's first view", (costs) => costs.firstViewBytes]
]

const costTable = (columns: Readonly<Record<string, Costs>>): string =>
  Figures.table([
    ["", ...Object.keys(columns)],
    ...costRows.map(([name, read]) => [name, ...Object.values(columns).map((one) => Figures.cell(read(one) ?? null))])
  ])

const describe = (report: Awaited<ReturnType<typeof measure>>): string =>
  [
    `${report.tabs} tabs play a small game ${
      report.rate === 0 ? "in which nothing happens" : `at ${report.rate} Hz`
    }, without drawing it.`,
    costTable({ hostless: report, ...report.beside && { "other clone": report.beside }, "bare star": report.star }),
    Figures.table([
      Figures.titles("milliseconds"),
      Figures.row("between two ticks", report.intervalMs),
      Figures.row("from the link to the first view", report.joinMs),
      ...report.endings.flatMap(({ ending, pauseMs, resumedMs, trysteroMs }) => [
        Figures.row(`${ending}: pause in play`, pauseMs),
        Figures.row(`${ending}: until play resumes`, resumedMs),
        Figures.row(`${ending}: until Trystero notices`, trysteroMs)
      ]).filter((row) => row.at(-1) !== "0"),
      ...(report.beside?.endings ?? []).flatMap(({ ending, pauseMs, resumedMs }) => [
        Figures.row(`other clone, ${ending}: pause in play`, pauseMs),
        Figures.row(`other clone, ${ending}: until play resumes`, resumedMs)
      ]).filter((row) => row.at(-1) !== "0")
    ]),
    "A closed tab gets beforeunload and pagehide, a dismissed one only pagehide, and a killed one SIGKILL.\n"
    + "\"Until\" counts from the command that ends the tab."
  ].join("\n\n")

const run = Effect.fnUntraced(function*(asked: Given) {
  // A pause in play shows only between ticks.
  const given = asked.rate === 0 ? { ...asked, rounds: 0, trysteroRounds: 0 } : asked
  const trysteroRounds = Site.hasTrystero() ? given.trysteroRounds : 0
  if (trysteroRounds < given.trysteroRounds) {
    yield* Console.error("Trystero is left out. To compare with it, run \"npm ci --prefix bench/trystero\".")
  }
  const plan = { rate: given.rate, settings: { replicas: Option.getOrUndefined(given.replicas) } }
  const other = Option.isSome(given.beside) ? yield* Site.serve({ ...plan, checkout: given.beside.value }) : null
  const site = yield* Site.serve(plan)
  const browser = yield* Chromium.launch(...flags)
  return yield* Effect.tryPromise({
    try: () => measure(browser, site, other, { ...given, trysteroRounds }),
    catch: (error) =>
      error instanceof BenchError ? error : new BenchError({ detail: `Cannot close the tabs: ${error}` })
  })
})

export const command = Command.make("tabs", options, (given) =>
  Effect.scoped(run(given)).pipe(
    Effect.flatMap(Figures.printReport(given, describe, () => true)),
    Effect.catchAll(ExitCode.complain)
  )).pipe(Command.withDescription("Measures CPU time, traffic and failover of browser tabs."))
