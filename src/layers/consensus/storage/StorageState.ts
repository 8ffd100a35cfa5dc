/** The summary row against which all other rows are verified. It is updated with every commit. */
import type { HardState } from "../../../core/raft/Entry.ts"
import { isCount, isPeerId, type Row, sumOf, type Value } from "./StorageRows.ts"

/** In column order. */
const counts = [
  /** Total commits, across restarts. */
  "writes",
  /** The hard state. */
  "term",
  "commitIndex",
  /** The snapshot, or zeros if there is none. */
  "snapshotIndex",
  "snapshotTerm",
  "snapshotSum",
  /** The checksum that the first entry chains from. */
  "baseSum",
  "lastIndex",
  "lastSum"
] as const

/** Column names, in the order of `valuesOf`. */
export const columns = [...counts, "vote", "sum"] as const

export interface State extends Readonly<Record<(typeof counts)[number], number>> {
  readonly vote: HardState["vote"]
}

export const empty: State = {
  writes: 0,
  term: 0,
  commitIndex: 0,
  snapshotIndex: 0,
  snapshotTerm: 0,
  snapshotSum: 0,
  baseSum: 0,
  lastIndex: 0,
  lastSum: 0,
  vote: null
}

const text = new TextEncoder()

const numbersOf = (state: State): ReadonlyArray<number> => counts.map((name) => state[name])

export const sumOfState = (state: State): number => sumOf(numbersOf(state), text.encode(state.vote ?? ""))

export const valuesOf = (state: State): Array<Value> => [...numbersOf(state), state.vote, sumOfState(state)]

/** Decodes the state, or returns null if the row is damaged or inconsistent. */
export const stateOf = ({ id: _, sum, ...row }: Row): State | null => {
  const { vote } = row
  if (!counts.every((name) => isCount(row[name])) || !(vote === null || isPeerId(vote))) return null
  const state = row as unknown as State
  const isSane = state.lastIndex >= state.snapshotIndex && (vote === null || state.term > 0)
  return isSane && sum === sumOfState(state) ? state : null
}
