/**
 * A worker process that reads tasks from standard input and writes results to standard output, one line each. A run is
 * synchronous and uses a whole core, so it needs its own process.
 */
import { Effect } from "effect"
import { Console } from "node:console"
import { closeSync, openSync, writeSync } from "node:fs"
import { createInterface } from "node:readline"
import type { AnyGame } from "../../../games/Game.ts"
import { games } from "../../../showcase/games/BuiltIn.ts"
import { describe } from "../../../tools/simulation/faults/Fault.ts"
import * as Shrinker from "../../../tools/simulation/Shrinker.ts"
import * as Simulation from "../../../tools/simulation/Simulation.ts"
import * as TimeSpaceDiagram from "../../../tools/simulation/TimeSpaceDiagram.ts"
import { counted } from "../../cli/Figures.ts"
import * as OwnGame from "../../rules/OwnGame.ts"
import type { Answer, Explained, Ran, Setup, Task } from "./Protocol.ts"
import * as RuleSearch from "./RuleSearch.ts"

const setup: Setup = JSON.parse(process.argv[2]!)
// Standard output carries the results, so whatever a game logs goes to standard error.
globalThis.console = new Console(process.stderr)
/** How many messages the diagram shows. */
const linesMax = 60
const keptEntries = 20_000
const shrinkRunsMax = 120
/** In simulated time. The interval doubles from the first to the longest. */
const firstProgressMs = 5_000
const progressEveryMsMax = 60_000
const flushBytes = 64 * 1024

const send = (answer: Answer): void => {
  try {
    writeSync(1, `${JSON.stringify(answer)}\n`)
  } catch (error) {
    // The parent process has exited.
    if (error instanceof Error && "code" in error && error.code === "EPIPE") process.exit(0)
    throw error
  }
}

/** Returns a buffered line writer, or none if `path` is null. */
const writer = (path: string | null) => {
  if (path === null) return { write: null, close: () => {} }
  const file = openSync(path, "w")
  let buffer = ""
  const flush = () => {
    writeSync(file, buffer)
    buffer = ""
  }
  return {
    write: (line: string) => {
      buffer += `${line}\n`
      if (buffer.length > flushBytes) flush()
    },
    close: () => {
      flush()
      closeSync(file)
    }
  }
}

const run = ({ search, seed, trace }: Extract<Task, { _tag: "run" }>, settings: Simulation.Settings): Ran => {
  const searched = search && RuleSearch.run(settings, search, (note) => send({ _tag: "progress", note }))
  if (searched?.finding) {
    return { _tag: "ran", seed, finding: searched.finding, fired: {}, simulatedMs: 0, fingerprint: "" }
  }
  const { close, write } = writer(trace)
  let dueMs = firstProgressMs
  const progress = (nowMs: number): void => {
    if (nowMs < dueMs || dueMs >= settings.durationMs) return
    const note = `seed ${seed}: no violation in the first ${dueMs / 1_000} of ${settings.durationMs / 1_000} s`
    send({ _tag: "progress", note })
    dueMs = Math.min(2 * dueMs, dueMs + progressEveryMsMax)
  }
  try {
    const { fingerprint, fired, hasMigrated, simulatedMs, violation } = Simulation.run(settings, {
      kept: 0,
      write,
      progress
    })
    const finding = violation === null
      ? null
      : { promise: violation.promise, detail: violation.detail, atMs: violation.atMs }
    return {
      _tag: "ran",
      seed,
      finding,
      fired: Object.fromEntries(fired),
      simulatedMs,
      fingerprint,
      hasMigrated,
      survey: searched?.survey
    }
  } finally {
    close()
  }
}

const explain = (seed: string, settings: Simulation.Settings): Explained => {
  const first = Simulation.run(settings)
  if (first.violation === null) throw new Error(`the violation of seed ${seed} did not reproduce`)
  const atMs = first.violation.atMs
  const shrunk = Shrinker.shrink(settings, first, shrinkRunsMax, (runs, faults) => {
    send({
      _tag: "progress",
      note: `shrinking seed ${seed}: ${counted(faults, "fault")} after ${counted(runs, "run")}`
    })
  })
  const only = shrunk.needed.map(({ index }) => index)
  const { trace } = Simulation.run({ ...settings, only }, { kept: keptEntries, write: null })
  return {
    _tag: "explained",
    seed,
    diagram: TimeSpaceDiagram.draw(trace.entries(), linesMax),
    plan: first.plan.filter((planned) => planned.atMs <= atMs).map(describe),
    needed: shrunk.needed.map(describe),
    only,
    runs: shrunk.runs
  }
}

const serve = ([game, upgrade]: readonly [AnyGame, AnyGame | undefined]): void => {
  createInterface({ input: process.stdin }).on("line", (line) => {
    const task: Task = JSON.parse(line)
    try {
      const settings: Simulation.Settings = { ...setup, seed: BigInt(task.seed), game, upgrade }
      send(task._tag === "run" ? run(task, settings) : explain(task.seed, settings))
    } catch (error) {
      send({
        _tag: "broken",
        seed: task.seed,
        detail: error instanceof Error ? error.stack ?? error.message : String(error)
      })
    }
  })
}

void Effect.runPromise(Effect.all([
  setup.file === undefined ? Effect.succeed(games[setup.game]!) : OwnGame.load(setup.file),
  setup.upgrade === undefined ? Effect.succeed(undefined) : OwnGame.load(setup.upgrade)
])).then(serve)
