/** Measures a feature's CPU cost on a real host, as an A/B test with an A/A control. */
import { Effect } from "effect"
import { readdirSync, readFileSync } from "node:fs"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import { Gather } from "../src/showcase/games/gather/Gather.ts"

const pairs = 60
const pairMs = 500

/** The CPU time of all the process's threads, from Linux's scheduler statistics. */
export const spentMs = (pid: number): number =>
  readdirSync(`/proc/${pid}/task`).reduce(
    (sum, task) => sum + parseInt(readFileSync(`/proc/${pid}/task/${task}/schedstat`, "latin1")) / 1e6,
    0
  )

/** Runs three clusters of the given size at once. Only the last has `what` enabled. */
export const sideBySide = (
  what: string,
  size: number,
  argsOf: (has: boolean, directory: string) => ReadonlyArray<string>
) =>
  Effect.scoped(Effect.gen(function*() {
    const pids = yield* Effect.forEach([false, false, true], (has) =>
      BenchCluster.make(size, {
        command: ["play", "gather", "--headless"],
        more: (_, directory) => argsOf(has, directory),
        isSettled: () => true,
        startedMs: 15_000
      }).pipe(
        Effect.flatMap(({ nodes, settle }) =>
          Effect.map(settle, (all) => nodes()[all.findIndex(({ role }) => role === "host")]!.child.pid!)
        )
      ), {
      concurrency: "unbounded"
    })
    const looks = yield* Effect.replicateEffect(Effect.delay(Effect.sync(() => pids.map(spentMs)), pairMs), pairs + 1)
    const spans = looks.slice(1).map((now, at) => now.map((ms, node) => ms - looks[at]![node]!))
    const median = (of: (span: ReadonlyArray<number>) => number) => Figures.distribution(spans.map(of), 3).p50
    return {
      "a host, ms of processor a tick": median(([a]) => a! / (pairMs * Gather.tickRate / 1_000)),
      "another one, over that (A/A)": median(([a, other]) => other! / a!),
      [`one with ${what}, over that (B/A)`]: median(([a, , b]) => b! / a!)
    }
  }))
