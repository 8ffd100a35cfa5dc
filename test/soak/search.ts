/** Runs the jobs of one search until its time is up. */
import { source } from "../../src/core/data/Random.ts"

/** Returns a shell command that fails if it finds a fault. It may use up to `seedsPerJob` consecutive seeds. */
export type Job = (seed: number) => string

export interface Search {
  readonly name: string
  readonly jobs: ReadonlyArray<Job>
  /** Its jobs ignore the seed, so each runs only once. */
  readonly isFinite?: boolean
  /** Its jobs can take many minutes and have their own timeouts, so one that is stopped has not hung. */
  readonly isInterruptible?: boolean
  /** Its jobs depend on real timeouts, and need the machine to themselves. */
  readonly isSerial?: boolean
}

export type Exit = "passed" | "failed" | "stopped"
export type Outcome = "passed" | "failed" | "hung" | "unfinished"

export interface Machine {
  readonly cores: number
  readonly nowMs: () => number
  readonly isCancelled: () => boolean
  readonly run: (command: string, seed: number, limitMs: number) => Promise<Exit>
  readonly report: (command: string, seed: number, outcome: Outcome) => void
}

const seedsPerJob = 10_000
/** The simulator of runners takes seeds up to 10^9. */
export const seedMax = 900_000_000
/** How long an interruptible job may run past the deadline. */
const graceMs = 60_000
/** The other jobs take less than a minute. */
const hungAfterMs = 600_000

/** Starts at least one job. Returns the number of different jobs that ran to their end. */
export const runSearch = async (
  search: Search,
  firstSeed: number,
  deadlineMs: number,
  machine: Machine
): Promise<number> => {
  const random = source(firstSeed)
  // Shuffled, so that short runs do not always try the same jobs.
  const jobs = search.jobs.map((job) => ({ job, rank: random() })).sort((a, b) => a.rank - b.rank)
  const finished = new Set<Job>()
  let turn = 0
  const hasMore = (): boolean =>
    !machine.isCancelled() && (turn === 0 || machine.nowMs() < deadlineMs) && !(search.isFinite && turn === jobs.length)

  const work = async (): Promise<void> => {
    while (hasMore()) {
      const { job } = jobs[turn % jobs.length]!
      const seed = (firstSeed + seedsPerJob * turn++) % seedMax
      const limitMs = search.isInterruptible ? Math.max(0, deadlineMs - machine.nowMs()) + graceMs : hungAfterMs
      const exit = await machine.run(job(seed), seed, limitMs)
      if (exit !== "stopped") finished.add(job)
      const stopped = search.isInterruptible || machine.isCancelled() ? "unfinished" : "hung"
      machine.report(job(seed), seed, exit === "stopped" ? stopped : exit)
    }
  }
  await Promise.all(Array.from({ length: search.isSerial ? 1 : machine.cores }, work))
  return finished.size
}
