/** Runs the histories for `run.js`. */
import { parseArgs } from "node:util"
import { modes, type Way, ways } from "../modes.ts"
import { deploys, kindsOf } from "./deploys.ts"
import { planOf, run, type Scenario } from "./histories.ts"

const usage = `Usage: npm run deploys -- MODES [FIRST_SEED [LAST_SEED]] [--kind KINDS] [--bail N]

  MODES         all, or some of these with commas: ${ways.join(", ")}
  --kind KINDS  single deploys without other faults: all, or some of ${Object.keys(deploys).join(", ")}
  --bail N      skips the rest of a mode after N failures

A single history prints the details of its failure, and TEST_TRACE=1 its whole log.`

const { positionals: [names = "", first = "1", last = first], values } = parseArgs({
  allowPositionals: true,
  options: { kind: { type: "string" }, bail: { type: "string", default: "Infinity" } }
})
const chosen = names === "all" ? ways : names.split(",") as ReadonlyArray<Way>
const kinds = values.kind === "all" ? Object.keys(deploys) : values.kind?.split(",")
const seeds = Array.from({ length: Number(last) - Number(first) + 1 }, (_, at) => Number(first) + at)
if (seeds.length === 0 || chosen.some((way) => !(way in modes)) || kinds?.some((kind) => !(kind in deploys))) {
  console.log(usage)
  process.exit(2)
}
const isSingle = chosen.length * seeds.length * (kinds?.length ?? 1) === 1

const scenariosOf = (way: Way): ReadonlyArray<Scenario> =>
  kinds ? kindsOf(modes[way]).filter((kind) => kinds.includes(kind)).map((kind) => ({ way, kind })) : [{ way }]

for (const way of chosen) {
  const before = process.cpuUsage()
  let [count, failures] = [0, 0]
  for (const [scenario, seed] of scenariosOf(way).flatMap((one) => seeds.map((each) => [one, each] as const))) {
    count++
    await run(scenario, seed).catch(({ message }: Error) => {
      failures++
      process.exitCode = 1
      const detail = isSingle ? message : message.split("\n")[0]
      console.log(`FAILED ${way}, seed ${seed} (${planOf(scenario, seed).kinds.join(", ")}): ${detail}`)
    })
    await new Promise(setImmediate)
    if (failures >= Number(values.bail)) break
  }
  const seconds = (process.cpuUsage(before).user / 1e6 / count).toFixed(2)
  console.log(`${way}: ${count - failures} of ${count} histories passed, with ${seconds} s of CPU time each`)
}
process.exit()
