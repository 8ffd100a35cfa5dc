/** Start-up timings for the status report, in milliseconds. */
import { Context } from "effect"

export interface Times {
  /** How long the program's modules took to load, or null if that was not measured. */
  readonly loadMs: number | null
}

export class ProgramTimes extends Context.Reference<ProgramTimes>()("hostless/ProgramTimes", {
  defaultValue: (): Times => ({ loadMs: null })
}) {}
