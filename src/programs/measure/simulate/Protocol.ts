/** Messages between the `simulate` command and its workers, one JSON line each. */
import type { FaultKind } from "../../../tools/simulation/faults/Fault.ts"
import type { MoveCount } from "../../../tools/simulation/moves/Survey.ts"
import type * as Simulation from "../../../tools/simulation/Simulation.ts"
import type { Violation } from "../../../tools/simulation/Violation.ts"

/** The settings shared by all runs of a command. A worker receives them once. */
export interface Setup extends Omit<Simulation.Settings, "seed" | "game" | "upgrade"> {
  /** The game's name. */
  readonly game: string
  /** The game's file, if it is the user's own. */
  readonly file?: string
  /** The file of the version to upgrade to. */
  readonly upgrade?: string
}

/** For the search for failing rules, which only the user's own games get. */
export interface SearchOptions {
  /** Null for as many as a few seconds allow. */
  readonly movesMax: number | null
  /** Where recordings are saved. */
  readonly directory: string
}

/** What the rules have made of the generated moves. */
export interface Surveyed {
  readonly moves: Readonly<Record<string, MoveCount>>
  /** As sentences. The first opens the room. */
  readonly deadEnd: ReadonlyArray<string> | null
  /** Mistakes in the rules that break nothing at once. The saved totals of earlier releases have none. */
  readonly warnings?: ReadonlyArray<string>
}

/** The moves that make a rule fail, as sentences. */
export interface Shrunk {
  readonly opening: string
  readonly moves: ReadonlyArray<string>
  /** A search of this many moves finds it again. */
  readonly tried: number
  /** The path of the file, or null if it could not be written. */
  readonly recording: string | null
}

export type Task =
  | { readonly _tag: "run"; readonly seed: string; readonly trace: string | null; readonly search?: SearchOptions }
  /** Shrinks a failing run and draws its last messages. */
  | { readonly _tag: "explain"; readonly seed: string }

export interface Ran {
  readonly _tag: "ran"
  readonly seed: string
  readonly finding: Pick<Violation, "promise" | "detail" | "atMs"> & { readonly shrunk?: Shrunk } | null
  readonly fired: Partial<Record<FaultKind, number>>
  readonly simulatedMs: number
  readonly fingerprint: string
  readonly hasMigrated?: boolean | undefined
  readonly survey?: Surveyed | undefined
}

export interface Explained {
  readonly _tag: "explained"
  readonly seed: string
  readonly diagram: string
  /** The faults planned before the violation, and those needed to reproduce it. */
  readonly plan: ReadonlyArray<string>
  readonly needed: ReadonlyArray<string>
  readonly only: ReadonlyArray<number>
  readonly runs: number
}

export type Answer =
  | Ran
  | Explained
  | { readonly _tag: "progress"; readonly note: string }
  /** The simulator itself failed. This is not a violation. */
  | { readonly _tag: "broken"; readonly seed: string; readonly detail: string }
