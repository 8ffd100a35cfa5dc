/** Simulates clusters of runners: `FIRST-SEED SEEDS SECONDS`. Prints each outcome as a line of JSON, and ends at the first finding. */
import { run } from "../../../src/simulation/sharded/ShardedSimulation.ts"

const [first = 1, seeds = 1, seconds = 60] = process.argv.slice(2).map(Number)
for (let seed = first; seed < first + seeds; seed++) {
  const outcome = run(seed, seconds * 1_000)
  console.log(JSON.stringify(outcome))
  if (outcome.finding !== null) break
}
