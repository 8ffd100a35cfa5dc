/**
 * `hostless simulate`: runs whole clusters of the real services in virtual time, injects faults, and checks every
 * guarantee with oracles.
 */
import { Command, Options } from "@effect/cli"
import { Clock, Console, Duration, Effect, Option, Random, type Scope } from "effect"
import { availableParallelism } from "node:os"
import type { AnyGame } from "../../games/Game.ts"
import { DetailedError } from "../../services/node/DetailedError.ts"
import { games } from "../../showcase/games/BuiltIn.ts"
import { type FaultKind, faultKinds } from "../../tools/simulation/faults/Fault.ts"
import { strictSchemasOf } from "../../tools/simulation/moves/GeneratedBot.ts"
import * as Rollout from "../../tools/simulation/Rollout.ts"
import { seedMax } from "../../tools/simulation/time/Chance.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as Figures from "../cli/Figures.ts"
import * as Ink from "../cli/Ink.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as OutputFile from "../cli/OutputFile.ts"
import type { Chosen } from "../rules/OwnGame.ts"
import * as RoomSet from "../rules/RoomSet.ts"
import type { Explained, Ran, Setup } from "./simulate/Protocol.ts"
import * as Report from "./simulate/Report.ts"
import * as Totals from "./simulate/Totals.ts"
import * as Workers from "./simulate/Workers.ts"

/** With fewer runs, a kind of fault may fail to occur by chance. */
const coverageRunsMin = 50
const saveEveryRuns = 10

const options = {
  seed: OptionChecks.optional(
    OptionChecks.parsed("seed", "a number from 0 to 2^64 - 1", parseSeed),
    "N",
    "the seed of the first run (default: a random seed, which is printed)"
  ),
  seeds: OptionChecks.integer("seeds", 1, 100_000_000).pipe(
    Options.withPseudoName("M"),
    Options.withDescription("the number of runs, with consecutive seeds (default: 1)"),
    Options.withDefault(1)
  ),
  nodes: OptionChecks.nodes(1),
  shape: Options.choice("shape", ["mesh", "cluster"]).pipe(
    Options.withDescription(
      "mesh: every player is a node; cluster: nodes are servers and players are thin clients (default: mesh)"
    ),
    Options.withDefault("mesh" as const)
  ),
  players: OptionChecks.count("players", 1, 64, 4, "the number of thin clients with --shape cluster"),
  transport: Options.choice("transport", ["tcp", "udp"]).pipe(
    Options.withDescription("the protocol between nodes (default: tcp in a mesh, udp in a cluster)"),
    Options.optional
  ),
  duration: OptionChecks.parsed("duration", "a time such as 60s or 5m", parseDuration).pipe(
    Options.withPseudoName("TIME"),
    Options.withDescription("the simulated length of each run (default: 60s)"),
    Options.withDefault(Duration.seconds(60))
  ),
  game: Options.choice("game", Object.keys(games)).pipe(
    Options.withDescription("the game to play, or your own game's file, such as ./game.js (default: gather)"),
    Options.withDefault("gather"),
    Options.map((name): Chosen => ({ game: games[name]! }))
  ),
  upgrade: OptionChecks.optional(
    Options.text("upgrade"),
    "FILE",
    "a later version of the game, with which every machine restarts in the middle of each run"
  ),
  moves: OptionChecks.optional(
    OptionChecks.integer("moves", 0, 1_000_000_000),
    "N",
    "the number of generated moves to try on your own rules before each run (default: a few seconds' worth)"
  ),
  recordings: Options.text("recordings").pipe(
    Options.withPseudoName("DIR"),
    Options.withDescription("where to save the moves that make a rule fail (default: the current directory)"),
    Options.withDefault(".")
  ),
  set: RoomSet.set,
  faults: OptionChecks.parsed("faults", `all, none, or some of ${faultKinds.join(",")}`, parseFaults).pipe(
    Options.withPseudoName("LIST"),
    Options.withDescription(
      `the faults to inject: all (the default; each seed picks some), none, or a list of kinds that must all occur: ${
        faultKinds.join(", ")
      }`
    ),
    Options.withDefault({ kinds: faultKinds, every: false })
  ),
  mode: Options.choice("mode", ["safety", "liveness"]).pipe(
    Options.withDescription(
      "safety: faults continue to the end; liveness: faults stop and the cluster must recover (default: liveness)"
    ),
    Options.withDefault("liveness" as const)
  ),
  election: Options.choice("election", ["bully", "raft"]).pipe(
    Options.withDescription(
      "how the host is elected; with raft it needs a majority and is not preempted (default: bully)"
    ),
    Options.withDefault("bully" as const)
  ),
  quorum: Options.boolean("quorum").pipe(Options.withDescription("requires a host to have a majority")),
  noPreempt: Options.boolean("no-preempt").pipe(
    Options.withDescription("keeps the host even if a node has a higher id")
  ),
  private: Options.boolean("private").pipe(
    Options.withDescription("runs a private cluster with real encryption, and without the fault \"lies\"")
  ),
  internet: Options.boolean("internet").pipe(
    Options.withDescription("connects the machines by long, jittery and lossy paths, some only through a relay")
  ),
  textbook: Options.boolean("textbook").pipe(Options.withDescription("runs the bully election without its shortcut")),
  only: OptionChecks.optional(
    OptionChecks.parsed("only", "fault numbers, such as 3,17", parseNumbers),
    "LIST",
    "injects only these planned faults, by number"
  ),
  trace: OptionChecks.optional(
    Options.text("trace"),
    "FILE",
    "writes every step of the first run to this file, one per line"
  ),
  resume: OptionChecks.optional(Options.text("resume"), "FILE", "saves progress to this file and resumes from it"),
  within: OptionChecks.optional(
    OptionChecks.parsed("for", "a time such as 60s or 5m", parseDuration),
    "TIME",
    "starts no more runs after this much real time"
  ),
  jobs: OptionChecks.optional(
    OptionChecks.integer("jobs", 1, 256),
    "N",
    "the number of parallel runs (default: one per core)"
  ),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

function parseSeed(text: string): bigint | null {
  return /^\d{1,20}$/.test(text) && BigInt(text) <= seedMax ? BigInt(text) : null
}

const units: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 }

function parseDuration(text: string): Duration.Duration | null {
  const found = /^(\d{1,9}(?:\.\d{1,3})?)(ms|s|m|h)$/.exec(text)
  if (found === null) return null
  const ms = Number(found[1]) * units[found[2]!]!
  return ms >= 1_000 && ms <= 24 * units["h"]! ? Duration.millis(ms) : null
}

function parseFaults(text: string): { readonly kinds: ReadonlyArray<FaultKind>; readonly every: boolean } | null {
  if (text === "all") return { kinds: faultKinds, every: false }
  if (text === "none") return { kinds: [], every: true }
  const names = text.split(",")
  const kinds = faultKinds.filter((kind) => names.includes(kind))
  return kinds.length === names.length ? { kinds, every: true } : null
}

function parseNumbers(text: string): ReadonlyArray<number> | null {
  return /^\d{1,6}(?:,\d{1,6})*$/.test(text) ? text.split(",").map(Number) : null
}

type Given = Command.Command.ParseConfig<typeof options>

/** Each line of a trace starts with the virtual time. */
const traceFile: OutputFile.Kind = {
  kind: "a trace",
  option: "--trace",
  startsLike: (start) => /^ *\d+\.\d{6} {2}/.test(start.toString())
}

const checkUpgrade = Effect.fnUntraced(function*(game: AnyGame, file: string) {
  const { load } = yield* Effect.promise(() => import("../rules/OwnGame.ts"))
  const detail = yield* Effect.merge(Effect.map(load(file), (next) => Rollout.problemOf(game, next)))
  if (detail !== null) return yield* new Broken({ detail })
})

const simulate = (given: Given) =>
  Effect.gen(function*() {
    const { file, game } = given.game
    for (const name of game.bot === undefined ? strictSchemasOf(game) : []) {
      yield* Console.error(
        `hostless: random values do not pass the filters of ${name}. Give them an "arbitrary" annotation, or add a bot.`
      )
    }
    const upgrade = Option.getOrUndefined(given.upgrade)
    if (upgrade !== undefined) yield* checkUpgrade(game, upgrade)
    const chosen = Option.isSome(given.seed) ? given.seed.value : yield* seedByChance
    if (Option.isNone(given.seed)) yield* Console.error(`seed ${chosen}`)
    const isMesh = given.shape === "mesh"
    const isCommitted = game.ordering === "committed"
    if (isCommitted && !isMesh) {
      const detail = `Every player of ${game.name} is a node, so it can only be simulated with --shape mesh.`
      return yield* new Broken({ detail })
    }
    if (Option.isSome(given.trace)) {
      yield* Effect.mapError(OutputFile.check(given.trace.value, traceFile), (detail) => new Broken({ detail }))
    }
    if (given.private && given.faults.every && given.faults.kinds.includes("lies")) {
      return yield* new Broken({
        detail: "The fault \"lies\" cannot rewrite encrypted messages. Remove it or --private."
      })
    }
    const setup: Setup = {
      nodes: given.nodes,
      players: isMesh ? 0 : given.players,
      transport: Option.getOrElse(given.transport, () => isMesh ? "tcp" : "udp"),
      durationMs: Duration.toMillis(given.duration),
      game: game.name,
      ...(file !== undefined && { file, checkRules: true, results: true }),
      ...(upgrade !== undefined && { upgrade }),
      room: yield* RoomSet.check(game, given.set),
      kinds: given.faults.kinds.filter((kind) => !(given.private && kind === "lies")),
      every: given.faults.every,
      mode: given.mode,
      election: isCommitted ? "raft" : given.election,
      quorum: given.quorum,
      preempt: !given.noPreempt,
      ...(given.private && { private: true }),
      ...(given.internet && { internet: true }),
      ...(given.textbook && { textbook: true }),
      only: Option.getOrNull(given.only)
    }
    const report = yield* Effect.scoped(run(given, setup, chosen))
    yield* Console.log(given.json ? JSON.stringify(report, null, 2) : Report.describe(report, Ink.ofOutput()))
    if (report.totals.findings.length > 0 || report.neverFired.length > 0) yield* ExitCode.failed
  }).pipe(Effect.catchAll(ExitCode.complain))

/** Builds the command around the option that supplies its game. */
export const commandOf = (game: Options.Options<Chosen>) =>
  Command.make("simulate", { ...options, game }, simulate).pipe(
    Command.withDescription("Runs whole clusters in virtual time, injects faults and checks every guarantee.")
  )

export const command = commandOf(options.game)

/** Random rather than time-based, so that two commands started together get different seeds. */
const seedByChance = Effect.map(
  Effect.replicateEffect(Random.nextIntBetween(0, 0x10000), 4),
  (parts) => parts.reduce((seed, part) => (seed << 16n) | BigInt(part), 0n)
)

/** A failure of the simulator itself, not of the code under test. */
class Broken extends DetailedError<Broken>()("Broken", {}) {}

const run = (
  given: Given,
  setup: Setup,
  firstSeed: bigint
): Effect.Effect<Report.Report, Totals.TotalsError | Broken, Scope.Scope> =>
  Effect.gen(function*() {
    const { seeds } = given
    const resume = Option.getOrNull(given.resume)
    const fresh = Totals.none(setup, firstSeed)
    const before = resume === null ? fresh : yield* Totals.load(resume, fresh)
    const startedAt = yield* Clock.currentTimeMillis
    const jobs = Math.min(seeds, Option.getOrElse(given.jobs, availableParallelism))
    const workers = yield* Effect.replicateEffect(Workers.start(setup), jobs)
    const search = setup.file !== undefined && !Option.contains(given.moves, 0) &&
      { search: { movesMax: Option.getOrNull(given.moves), directory: given.recordings } }
    let totals = before
    const ahead = { next: before.runs, stop: false }
    /** Runs that finished before one with a lower seed. */
    const early = new Map<bigint, Ran>()

    const count = (ran: Ran) =>
      Effect.gen(function*() {
        early.set(BigInt(ran.seed), ran)
        const now = yield* Clock.currentTimeMillis
        for (;;) {
          const seed = firstSeed + BigInt(totals.runs)
          const done = early.get(seed)
          if (done === undefined) break
          early.delete(seed)
          totals = { ...Totals.add(totals, done), wallMs: before.wallMs + now - startedAt }
          if (resume !== null && totals.runs % saveEveryRuns === 0) yield* Totals.save(resume, totals)
        }
        const speed = (totals.simulatedMs - before.simulatedMs) / Math.max(1, now - startedAt)
        Figures.progress(totals.runs, seeds, `${speed.toFixed(1)} s simulated per second`)
        // Stop at the first finding, unless this is a resumable run that collects them all.
        if (totals.findings.length > 0 && resume === null) ahead.stop = true
        if (Option.exists(given.within, (within) => now - startedAt >= Duration.toMillis(within))) ahead.stop = true
      })

    const work = (worker: Workers.Worker) =>
      Effect.gen(function*() {
        while (!ahead.stop && ahead.next < seeds) {
          const seed = firstSeed + BigInt(ahead.next++)
          const trace = seed === firstSeed ? Option.getOrNull(given.trace) : null
          const answer = yield* worker.ask({ _tag: "run", seed: String(seed), trace, ...search }, (note) => {
            // Later runs are counted by the progress bar.
            if (seed === firstSeed) process.stderr.write(process.stderr.isTTY ? `\r\x1b[2K${note}` : `${note}\n`)
          })
          if (answer._tag === "broken") return yield* new Broken({ detail: `Seed ${seed}: ${answer.detail}` })
          if (answer._tag === "ran") yield* count(answer)
        }
      })
    yield* Effect.forEach(workers, work, { concurrency: "unbounded", discard: true })
    // Stopping early leaves some runs uncounted. Findings among them still count.
    for (const ran of early.values()) if (ran.finding !== null) totals = Totals.add(totals, ran)
    if (resume !== null && early.size === 0) yield* Totals.save(resume, totals)

    const first = totals.findings[0]
    const explained = first === undefined || first.shrunk ? null : yield* Effect.zipRight(
      // Shrinking can take minutes.
      Console.error(`Seed ${first.seed} breaks a promise. Looking for the fewest faults that cause it.`),
      explain(workers[0]!, first.seed)
    )
    const neverFired = Totals.clusterRuns(totals) >= (setup.every ? 1 : coverageRunsMin) && setup.only === null
      ? setup.kinds.filter((kind) => (totals.fired[kind] ?? 0) === 0)
      : []
    return { setup, totals, speed: totals.simulatedMs / Math.max(1, totals.wallMs), neverFired, explained }
  })

const explain = (worker: Workers.Worker, seed: string): Effect.Effect<Explained, Broken> =>
  Effect.flatMap(
    worker.ask({ _tag: "explain", seed }, (note) => {
      if (process.stderr.isTTY) process.stderr.write(`\r\x1b[2K${note}`)
    }),
    (answer) => {
      if (process.stderr.isTTY) process.stderr.write("\n")
      return answer._tag === "explained"
        ? Effect.succeed(answer)
        : Effect.fail(new Broken({ detail: `Seed ${seed}: ${answer._tag === "broken" ? answer.detail : answer._tag}` }))
    }
  )
