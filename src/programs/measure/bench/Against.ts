/** `--against REF`: finds or builds another version of hostless, and interleaves its measurements with this one's. */
import { Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { existsSync, mkdirSync, renameSync, rmSync, statSync } from "node:fs"
import { basename, join, resolve } from "node:path"
import * as ChildNode from "../../cli/ChildNode.ts"
import * as Figures from "../../cli/Figures.ts"
import * as OptionChecks from "../../cli/OptionChecks.ts"
import { BenchError } from "./NodeProcess.ts"

export const option: Options.Options<Option.Option<string>> = OptionChecks.optional(
  Options.text("against"),
  "REF",
  "also measures a git commit of this clone, or the folder of a built checkout, in turns with this build"
)

/** A version of hostless to measure. */
export interface Build {
  readonly name: string
  /** The script of its `hostless` command. */
  readonly program: string
}

const thisBuild = (): Build => ({ name: "this build", program: ChildNode.ownFile("hostless.js") })

/** Runs a command and returns its standard output. Fails with `problem` and the end of its error output. */
const output = (cwd: string, line: ChildNode.Line, problem: string): Effect.Effect<string, BenchError> => {
  const failure = (why: string): BenchError => new BenchError({ detail: `${problem}\n${why.slice(-2_000)}`.trim() })
  return Effect.matchEffect(
    ChildNode.complete(line, { cwd, shell: line[0] === "npm" && process.platform === "win32" }),
    {
      onFailure: ({ message }) => failure(message),
      onSuccess: ({ code, errorOutput, output }) => code === 0 ? Effect.succeed(output.trim()) : failure(errorOutput)
    }
  )
}

const inFolder = (folder: string, name: string): Effect.Effect<Build, BenchError> => {
  const program = ["program", "bin"].map((each) => join(folder, each, "hostless.js")).find(existsSync)
  return program !== undefined && existsSync(join(folder, "dist"))
    ? Effect.succeed({ name, program })
    : new BenchError({
      detail: `${folder} is not a built checkout of hostless. Run "npm ci" and "npm run build" there.`
    })
}

/** Builds a commit in the clone's `.cache/against`, unless it is there already. */
const ofCommit = Effect.fnUntraced(function*(ref: string) {
  const clone = resolve(thisBuild().program, "../..")
  if (!existsSync(join(clone, ".git"))) {
    return yield* new BenchError({
      detail: `There is no folder ${ref}. Comparing with a commit needs a git clone of hostless.`
    })
  }
  const commit = yield* output(
    clone,
    ["git", "rev-parse", "--quiet", "--verify", "--end-of-options", `${ref}^{commit}`],
    `--against takes a commit of ${clone} or a folder, but ${JSON.stringify(ref)} is neither.`
  )
  const name = commit.slice(0, 7)
  const folder = join(clone, ".cache", "against", commit)
  if (!existsSync(folder)) {
    yield* Console.error(`Building ${name} in ${folder}. This takes a few minutes, once.`)
    // An interrupted build must not be taken for a finished one.
    const draft = yield* Effect.acquireRelease(
      Effect.succeed(`${folder}.${process.pid}`),
      (path) => Effect.sync(() => rmSync(path, { recursive: true, force: true }))
    )
    mkdirSync(draft, { recursive: true })
    const steps = [
      ["git", "clone", "--quiet", "--shared", "--no-checkout", clone, "."],
      ["git", "checkout", "--quiet", "--detach", commit],
      ["npm", "ci"],
      ["npm", "run", "build"]
    ]
    for (const step of steps) yield* output(draft, step, `Cannot build ${name}: "${step.join(" ")}" failed.`)
    if (!existsSync(folder)) renameSync(draft, folder)
  }
  return yield* inFolder(folder, name)
}, Effect.scoped)

/** This build, followed by the one that `--against` names, if any. */
export const builds = (against: Option.Option<string>): Effect.Effect<ReadonlyArray<Build>, BenchError> => {
  if (Option.isNone(against)) return Effect.succeed([thisBuild()])
  const folder = resolve(against.value)
  const isFolder = existsSync(folder) && statSync(folder).isDirectory()
  return Effect.map(
    isFolder ? inFolder(folder, basename(folder)) : ofCommit(against.value),
    (one) => [thisBuild(), one]
  )
}

/**
 * Measures each build `turns` times, one at a time and in the order A B B A, so that a drift in the machine's speed
 * affects both alike. Returns the results of each build's turns.
 */
export const interleave = Effect.fnUntraced(function*<A, E, R>(
  all: ReadonlyArray<Build>,
  turns: number,
  measure: (build: Build, turn: number) => Effect.Effect<A, E, R>
) {
  const results = new Map(all.map((build) => [build, [] as Array<A>]))
  for (let turn = 0; turn < turns; turn++) {
    for (const build of turn % 2 === 0 ? all : all.toReversed()) results.get(build)!.push(yield* measure(build, turn))
  }
  return [...results.values()]
})

export type Ratios = Readonly<Record<"p50" | "p90" | "p99", number | null>>

export interface Comparison {
  readonly name: string
  readonly other: Figures.Distribution
  /** This build's percentiles divided by the other's. */
  readonly ratio: Ratios
  /** The A/A pairs: each build's odd turns divided by its even turns. They differ from 1 only by noise. */
  readonly noise: { readonly own: Ratios; readonly other: Ratios }
}

/** The samples of each of a build's turns. */
type Turns = ReadonlyArray<ReadonlyArray<number>>

const ratios = (above: Turns, below: Turns): Ratios => {
  const a = Figures.distribution(above.flat(), 3)
  const b = Figures.distribution(below.flat(), 3)
  const at = (key: keyof Ratios) => a[key] === null || !b[key] ? null : Math.round(100 * a[key] / b[key]) / 100
  return { p50: at("p50"), p90: at("p90"), p99: at("p99") }
}

const noiseOf = (turns: Turns): Ratios =>
  ratios(turns.filter((_, turn) => turn % 2 === 0), turns.filter((_, turn) => turn % 2 === 1))

/** Compares this build's samples with those of the build called `name`. */
export const compare = (name: string, own: Turns, other: Turns): Comparison => ({
  name,
  other: Figures.distribution(other.flat()),
  ratio: ratios(own, other),
  noise: { own: noiseOf(own), other: noiseOf(other) }
})

/** Rows for a table of distributions, to follow this build's row. */
export const rows = ({ name, noise, other, ratio }: Comparison): ReadonlyArray<ReadonlyArray<string>> => {
  const row = (title: string, { p50, p90, p99 }: Ratios) => [title, ...[p50, p90, p99].map(Figures.cell), "", ""]
  return [
    Figures.row(name, other),
    row(`ratio to ${name}`, ratio),
    row("A/A, this build", noise.own),
    row(`A/A, ${name}`, noise.other)
  ]
}
