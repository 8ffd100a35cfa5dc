#!/usr/bin/env node
/**
 * Runs the simulators with fresh seeds for SIMULATE_SECONDS (default: 15). The first seed comes from the commit's hash,
 * or from SIMULATE_SEED.
 *
 * A failing seed is run once more on the parent commit (SIMULATE_BASE). If it fails there too, the bug is an old one: it is
 * reported and saved in test-results/findings, but does not fail the job. Otherwise the exit code is 1. Findings are not
 * shrunk here, because that can take minutes; the printed command does it.
 */
import { buildSync } from "esbuild"
import { execFileSync, fork, spawnSync } from "node:child_process"
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs"
import { availableParallelism } from "node:os"
import { join, resolve } from "node:path"
import { commandOf, runOf } from "./simulateSetups.js"

/**
 * @typedef {import("./simulateSetups.js").Run} Run
 * @typedef {{ finding: string | null, simulatedMs: number, unfinished?: true }} Result
 */

const root = resolve(import.meta.dirname, "..")
/** Below node_modules, where the bundles' imports resolve. */
const scratch = join(root, "node_modules", ".cache", `hostless-simulate-${process.pid}`)
/** A run takes a few seconds. After this long it is killed, so that the job always ends in time. */
const runMsMax = 90_000

/** @param {ReadonlyArray<string>} args */
const git = (...args) => execFileSync("git", args, { cwd: root, encoding: "utf8", stdio: "pipe" }).trim()

/** @param {string} name @param {number} fallback */
const integerOf = (name, fallback) => {
  const text = process.env[name] ?? String(fallback)
  if (!/^\d{1,15}$/.test(text)) throw new Error(`${name} must be a whole number, not "${text}".`)
  return Number(text)
}

/** Bundles the worker with the sources in `directory`. @param {string} directory @param {string} name */
const bundle = (directory, name) => {
  const outfile = join(scratch, `${name}.mjs`)
  const entryPoints = [join(directory, ".ci", "simulateWorker.js")]
  buildSync({ entryPoints, outfile, bundle: true, platform: "node", format: "esm", packages: "external" })
  return outfile
}

const bundleParent = () => {
  const [directory, archive] = [join(scratch, "parent"), join(scratch, "parent.tar")]
  cpSync(join(root, ".ci"), join(directory, ".ci"), { recursive: true })
  git("archive", "--output", archive, process.env["SIMULATE_BASE"] ?? "HEAD^", "src")
  execFileSync("tar", ["-xf", archive, "-C", directory])
  return bundle(directory, "parent")
}

/** @param {string} script */
const startWorker = (script) => fork(script, { execArgv: ["--max-semi-space-size=64", "--heap-growing-percent=100"] })

/** @param {import("node:child_process").ChildProcess} worker */
const cpuMsOf = ({ pid }) => 1000 * Number(spawnSync("ps", ["-o", "times=", "-p", String(pid)]).stdout)

/** @param {import("node:child_process").ChildProcess} worker @param {Run} run @returns {Promise<Result>} */
const ask = (worker, run) =>
  new Promise((done) => {
    const cpuMsBefore = cpuMsOf(worker)
    /** @type {string | null} */
    let finding = "the simulator crashed"
    const timer = setTimeout(() => {
      // A run that barely got a processor is not stuck.
      const isStuck = cpuMsOf(worker) - cpuMsBefore > runMsMax / 2
      finding = isStuck ? `the run did not finish within ${runMsMax / 1000} s` : null
      if (!isStuck) console.log(`Abandoned because the machine is overloaded: ${commandOf(run)}`)
      worker.kill("SIGKILL")
    }, runMsMax)
    /** @param {Result} result */
    const finish = (result) => {
      clearTimeout(timer)
      worker.off("message", finish).off("exit", exited)
      done(result)
    }
    const exited = () => finish({ finding, simulatedMs: 0, unfinished: true })
    worker.on("message", finish).on("exit", exited).send(run)
  })

/** Whether the parent commit has a finding for this run too. A crash there proves nothing. @param {Run} run */
const failsOnParent = async (run) => {
  try {
    const worker = startWorker(parent ??= bundleParent())
    const { finding, unfinished } = await ask(worker, run)
    worker.kill()
    return finding !== null && !unfinished
  } catch (error) {
    console.log(`The parent commit could not be built: ${error instanceof Error ? error.message : String(error)}`)
    return false
  }
}

// The range of `--seed` for runners ends at 10^9.
const firstSeed = integerOf("SIMULATE_SEED", parseInt(git("rev-parse", "HEAD").slice(0, 7), 16))
const deadlineMs = performance.now() + integerOf("SIMULATE_SECONDS", 15) * 1000
const totals = { runs: 0, simulatedMs: 0, old: 0, fresh: 0 }
/** @type {string | undefined} */
let parent

/** The first two runs, runners and Pong, happen however slow the machine is. @param {string} script */
const work = async (script) => {
  const worker = startWorker(script)
  while (totals.fresh === 0 && !worker.killed && (totals.runs < 2 || performance.now() < deadlineMs)) {
    const run = runOf(firstSeed, totals.runs++)
    const { finding, simulatedMs, unfinished } = await ask(worker, run)
    totals.simulatedMs += simulatedMs
    if (finding === null) continue
    const isOld = !unfinished && await failsOnParent(run)
    const report = `FINDING (${isOld ? "also on the parent commit" : "new"}): ${commandOf(run)}\n  ${finding}`
    totals[isOld ? "old" : "fresh"] += 1
    console.log(report)
    mkdirSync(join(root, "test-results", "findings"), { recursive: true })
    writeFileSync(join(root, "test-results", "findings", `${run.seed}.txt`), `${report}\n`)
  }
  worker.kill()
}

console.log(`first seed: ${firstSeed}`)
try {
  const head = bundle(root, "head")
  await Promise.all(Array.from({ length: availableParallelism() }, () => work(head)))
} finally {
  rmSync(scratch, { recursive: true, force: true })
}
const { fresh, old, runs, simulatedMs } = totals
console.log(`${runs} runs, ${Math.round(simulatedMs / 1000)} s simulated, ${old} old findings, ${fresh} new findings`)
process.exitCode = fresh > 0 ? 1 : 0
