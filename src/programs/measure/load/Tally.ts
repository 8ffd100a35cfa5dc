/** The measurements of a load test, in bounded memory. */
import { createHistogram } from "node:perf_hooks"
import type { Distribution } from "../../cli/Figures.ts"

export class Durations {
  private readonly microseconds = createHistogram()

  add(ms: number): void {
    this.microseconds.record(Math.max(1, Math.round(ms * 1_000)))
  }

  get distribution(): Distribution {
    const samples = this.microseconds.count
    const at = (percent: number): number | null =>
      samples === 0 ? null : Math.round(this.microseconds.percentile(percent) / 100) / 10
    return { samples, p50: at(50), p90: at(90), p99: at(99), max: at(100) }
  }
}

export interface Problem {
  /** A `ClientError`'s reason, `bot`, `fault`, `rollback` or `disconnected`. */
  readonly reason: string
  /** That of the first one. */
  readonly message: string
  readonly count: number
}

export class Tally {
  readonly join = new Durations()
  readonly input = new Durations()
  readonly action = new Durations()
  readonly problems = new Map<string, Problem>()
  refused = 0

  readonly report = ({ message, reason }: Omit<Problem, "count">): void => {
    const first = this.problems.get(reason) ?? { reason, message, count: 0 }
    this.problems.set(reason, { ...first, count: first.count + 1 })
  }
}
