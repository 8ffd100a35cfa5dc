/** The result of a scenario: measurements, goals and violated guarantees. */
import { type Distribution, distribution } from "../../src/programs/cli/Figures.ts"
import type { Tally } from "../../src/programs/measure/bench/Audit.ts"

export interface Goal {
  readonly name: string
  readonly measured: number | null
  readonly atMost: number
  readonly met: boolean
}

export interface Finding {
  readonly scenario: string
  readonly rounds: number
  /** Times in milliseconds, by name. */
  readonly distributions: { readonly [name: string]: Distribution }
  readonly counts: { readonly [name: string]: number }
  readonly inputs: Readonly<Tally["inputs"]>
  readonly goals: ReadonlyArray<Goal>
  /** The violated guarantees, if any. */
  readonly broken: ReadonlyArray<string>
  /** Details that help to explain an unexpected result. */
  readonly notes: ReadonlyArray<string>
}

/** A goal without a measurement counts as missed. */
export const goal = (name: string, measured: number | null, atMost: number): Goal => ({
  name,
  measured,
  atMost,
  met: measured !== null && measured <= atMost
})

export const make = (
  scenario: string,
  rounds: number,
  tally: Tally,
  found: {
    readonly distributions?: { readonly [name: string]: ReadonlyArray<number> }
    readonly counts?: { readonly [name: string]: number }
    readonly goals?: (distributions: Finding["distributions"]) => ReadonlyArray<Goal>
    readonly notes?: ReadonlyArray<string>
  }
): Finding => {
  const distributions = Object.fromEntries(
    Object.entries(found.distributions ?? {}).map(([name, values]) => [name, distribution(values)])
  )
  return {
    scenario,
    rounds,
    distributions,
    counts: found.counts ?? {},
    inputs: tally.inputs,
    goals: [
      ...(found.goals?.(distributions) ?? []),
      ...(tally.inputs.missed > 0
        ? [goal("inputs undone on nodes that were presumed dead", tally.inputs.missed, 0)]
        : [])
    ],
    broken: tally.broken,
    notes: found.notes ?? []
  }
}
