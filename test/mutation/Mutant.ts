/** A mutant is the program with one safety mechanism removed, and a scenario in which an oracle must notice that. */

/** Replaces one piece of source text. It must lie inside a function, so that it can be switched on at run time. */
export interface Edit {
  /** Relative to `src`. */
  readonly file: string
  /** Must occur exactly once in the file. */
  readonly from: string
  readonly to: string
}

export interface Mutant<Scenario = unknown> {
  /** The mechanism that the edits remove. It is also the mutant's unique name. */
  readonly lacks: string
  readonly edits: ReadonlyArray<Edit>
  readonly scenario: Scenario
  /**
   * Must match the finding, which reads `<promise>: <detail>`. Other findings do not count, so that one oracle cannot
   * cover for another that has been weakened.
   */
  readonly caughtBy: RegExp
}

/**
 * Runs a scenario and returns its first finding, or null. Each variation, from 0 on, uses another seed and slightly
 * different timing. `trace` receives a line for each event.
 */
export type Play<Scenario> = (scenario: Scenario, variation: number, trace?: (line: string) => void) => Finding

export type Finding = string | null | Promise<string | null>

export const edit = (file: string, from: string, to: string): Edit => ({ file, from, to })
