/** The searches of `npm run soak`. Each job is a shell command, so running it again reproduces its finding. */
import { Array as Arr } from "effect"
import { soakFiles, startsProcesses } from "../../.ci/suites.js"
import { targets } from "../fuzz/targets.ts"
import { all as mutants } from "../mutation/all.ts"
import type { Job, Search } from "./search.ts"
import { simulations } from "./simulations.ts"

const quote = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`

const testFile = (file: string): Job => (seed) => `TEST_SEED=${seed} npx vitest run --mode soak --bail 1 ${file}`

const [inMemory, withProcesses] = Arr.partition(soakFiles(), startsProcesses)

export const searches: ReadonlyArray<Search> = [
  {
    name: "simulator",
    jobs: simulations.map((options) => (seed) =>
      `node bin/hostless.js simulate --duration 20s --seed ${seed} --seeds 3 --jobs 1 ${options}`
    )
  },
  { name: "runners", jobs: [(seed) => `npm run bench -- shards --seed ${seed} --seeds 3 --seconds 40`] },
  { name: "evenings", jobs: [(seed) => `npm run evenings -- --seed ${seed} --minutes 3`] },
  { name: "classrooms", jobs: [(seed) => `npm run classrooms -- --seed ${seed} --seeds 5`] },
  {
    name: "fuzzers",
    jobs: targets.map(({ name }) => (seed) => `TEST_SEED=${seed} npm run fuzz -- --seconds 20 --only ${quote(name)}`)
  },
  {
    name: "mutants",
    isFinite: true,
    jobs: Arr.chunksOf(mutants, 8).map((batch) => () =>
      `npm run mutants -- --jobs 1 ${batch.map(({ name }) => quote(name)).join(" ")}`
    )
  },
  { name: "properties", isInterruptible: true, jobs: inMemory.map(testFile) },
  { name: "processes", isInterruptible: true, isSerial: true, jobs: withProcesses.map(testFile) }
]
