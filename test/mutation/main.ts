/** `npm run mutants`: runs every mutant's scenario, and fails unless all mutants are caught. */
import { build } from "esbuild"
import { type ChildProcess, fork, spawnSync } from "node:child_process"
import { rmSync } from "node:fs"
import { availableParallelism } from "node:os"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { tenthOf } from "../../.ci/suites.js"
import { all } from "./all.ts"
import { sourceDirectory, switchedSources } from "./switches.ts"
import type { Verdict } from "./verdict.ts"
import type { Task } from "./worker.ts"

const usage = `Usage: npm run mutants -- [TEXT...] [--tenth N] [--list] [--survey N] [--trace PREFIX] [--jobs N]

Runs the mutants whose names contain one of the TEXTs, or all of them. A name starts with its suite:
${[...new Set(all.map(({ suite }) => suite))].join(", ")}.

  --tenth N       only those in this tenth of the long suite
  --list          prints their names instead of running them
  --survey N      runs N variations of each scenario and marks each: x caught, ? another finding, . no finding
  --trace PREFIX  writes the last runs to PREFIX.mutated.txt and PREFIX.unmutated.txt
  --jobs N        the number of worker processes (default: one for each core)`

/** Ends a mutant that loops forever. Real scenarios take seconds, even on a loaded machine. */
const timeoutMs = 600_000

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    tenth: { type: "string" },
    list: { type: "boolean" },
    survey: { type: "string" },
    trace: { type: "string" },
    jobs: { type: "string", default: String(availableParallelism()) },
    help: { type: "boolean" }
  }
})
const selected = all.filter(({ name }) => positionals.length === 0 || positionals.some((text) => name.includes(text)))
  .filter(({ name }) => values.tenth === undefined || tenthOf(name) === Number(values.tenth))
const counts = [values.jobs, values.survey ?? "1"]
if (values.help || selected.length === 0 || !counts.every((count) => /^[1-9]\d*$/.test(count))) {
  console.log(selected.length === 0 ? `No mutant matches ${positionals.join(" or ")}.\n\n${usage}` : usage)
  process.exit(values.help ? 0 : 2)
}

if (values.list) {
  await new Promise((done) => process.stdout.write(selected.map(({ name }) => `${name}\n`).join(""), done))
  process.exit(0)
}

/** Below node_modules, where the bundle's imports resolve. */
const bundle = join(sourceDirectory, "..", "node_modules", ".cache", "hostless-mutants", `${process.pid}.mjs`)

const buildBundle = async (): Promise<void> => {
  const unused = new Map(switchedSources(selected))
  await build({
    entryPoints: [join(import.meta.dirname, "worker.ts")],
    outfile: bundle,
    bundle: true,
    platform: "node",
    format: "esm",
    packages: "external",
    logLevel: "error",
    plugins: [{
      name: "mutants",
      setup: ({ onLoad }) =>
        onLoad({ filter: /\.ts$/ }, ({ path }) => {
          const contents = unused.get(path)
          return unused.delete(path) ? { contents: contents!, loader: "js" } : undefined
        })
    }]
  })
  if (unused.size > 0) throw new Error(`No scenario loads these mutated files: ${[...unused.keys()].join(", ")}`)
}

const usageOf = ({ pid }: ChildProcess) => {
  const [state, seconds] = String(spawnSync("ps", ["-o", "state=,times=", "-p", String(pid)]).stdout).trim().split(
    /\s+/
  )
  return { isRunnable: state === "R", cpuMs: 1_000 * Number(seconds) }
}

/** A worker that crashes or times out has not caught its mutant, because no oracle reported anything. */
const ask = (worker: ChildProcess, task: Task): Promise<Verdict> =>
  new Promise((resolve) => {
    const before = usageOf(worker).cpuMs
    const timer = setInterval(() => {
      // A worker that is waiting for a core on a busy machine is not stuck.
      const { cpuMs, isRunnable } = usageOf(worker)
      if (!isRunnable || cpuMs - before > timeoutMs / 2) worker.kill("SIGKILL")
    }, timeoutMs)
    const finish = (verdict: Verdict): void => {
      clearInterval(timer)
      worker.off("message", finish).off("exit", exited)
      resolve(verdict)
    }
    const exited = (code: number | null, signal: string | null): void =>
      finish({ isCaught: false, detail: `the worker ended (${signal ?? `exit code ${code}`})` })
    worker.on("message", finish).on("exit", exited).send(task)
  })

const waiting = [...selected]
const survivors: Array<string> = []

const work = async (): Promise<void> => {
  let worker: ChildProcess | null = null
  for (let mutant = waiting.shift(); mutant !== undefined; mutant = waiting.shift()) {
    if (worker?.connected !== true) worker = fork(bundle, { execArgv: ["--max-semi-space-size=64"] })
    const startedMs = performance.now()
    const survey = values.survey === undefined ? null : Number(values.survey)
    const { detail, isCaught } = await ask(worker, { name: mutant.name, survey, trace: values.trace ?? null })
    if (!isCaught) survivors.push(`${mutant.name}: ${detail.split("\n")[0]}`)
    const seconds = ((performance.now() - startedMs) / 1_000).toFixed(1)
    console.log(`${isCaught ? "caught" : "FAILED"}  ${mutant.name} (${seconds} s)`)
    console.log(`        ${isCaught ? detail.split("\n")[0]!.slice(0, 160) : detail}`)
  }
  worker?.kill()
}

try {
  await buildBundle()
  await Promise.all(Array.from({ length: Number(values.jobs) }, work))
} finally {
  rmSync(bundle, { force: true })
}
for (const survivor of survivors) console.log(`Not caught: ${survivor}`)
console.log(`${selected.length - survivors.length} of ${selected.length} mutants caught`)
process.exitCode = survivors.length === 0 ? 0 : 1
