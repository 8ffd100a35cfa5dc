/** Runs `hostless bench lan` to completion and returns its report. */
import { Effect } from "effect"
import { strict as assert } from "node:assert"
import { spawnSync } from "node:child_process"
import type { Report } from "../../../bench/Lan.ts"
import type { Finding } from "../../../bench/lan/Finding.ts"
import * as LanNetwork from "../../../src/programs/measure/bench/lan/LanNetwork.ts"
import { eventually, Run } from "../process/nodes.ts"

/** Why network namespaces are unavailable here, or null. */
export const missing = await Effect.runPromise(LanNetwork.missing)

const timeoutMs = 170_000

/** This limit is a documented guarantee. */
export const healedMax = 2_000
export const playedMax = 3_000

/** Returns the findings by scenario, and fails if a promise was broken. The nodes inherit `env`. */
export const benchWith = async (
  env: Record<string, string>,
  ...args: ReadonlyArray<string>
): Promise<ReadonlyMap<string, Finding>> => {
  const run = new Run(["bench", "lan", "--json", ...args], env)
  const { code } = await run.end(timeoutMs).catch(async (late: unknown) => {
    // On this signal it removes its nodes and its network.
    run.signal("SIGINT")
    await run.ended
    throw late
  })
  assert.notEqual(run.stdout, "", run.stderr)
  const { findings } = JSON.parse(run.stdout) as Report
  assert.deepEqual(findings.flatMap(({ broken, scenario }) => broken.map((what) => `${scenario}: ${what}`)), [])
  assert.equal(code, 0, run.stderr)
  for (const { counts, inputs, scenario } of findings) {
    const { lostByCuts = 0, upsets = 0 } = counts
    assert.deepEqual([inputs.missed, lostByCuts, upsets], [0, 0, 0], scenario)
  }
  return new Map(findings.map((finding) => [finding.scenario, finding]))
}

/** Runs the benchmark with the default timeouts, which need a machine that is not overloaded. */
export const bench = (...args: ReadonlyArray<string>) => benchWith({}, ...args)

/** A measure's maximum in milliseconds. Fails if nothing was measured. */
export const longest = (finding: Finding | undefined, name: string): number => {
  const max = finding?.distributions[name]?.max ?? null
  assert.ok(max !== null, `${name} was not measured`)
  return max
}

/** Sends the signal while the network is up, and asserts that nothing is left behind. */
export const interrupted = async (signal: NodeJS.Signals): Promise<void> => {
  const run = new Run(["bench", "lan", "--scenario", "kill"])
  const prefix = `hl${run.child.pid!.toString(16)}`
  const made = () => {
    const { stdout } = spawnSync("ip", ["netns", "list"], { encoding: "utf8" })
    return stdout.split("\n").filter((line) => line.startsWith(prefix))
  }
  await eventually("the bridge and five namespaces", async () => made().length === 6 ? true : null)
  run.signal(signal)
  await run.end()
  assert.deepEqual(made(), [])
}
