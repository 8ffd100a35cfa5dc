/**
 * Reads the Raft logs of committed games that releases up to 0.4.0 have left, in formats 1 to 4. Beside its log, 0.4.0
 * stored a tip: the state after the last entry, from which other rules can continue.
 */
import { Effect } from "effect"
import type { Stored } from "../core/raft/Entry.ts"
import type { Bounds } from "../core/raft/Sessions.ts"
import type { AnyGame } from "../games/Game.ts"
import { replay } from "../layers/consensus/raft/StoredPayloads.ts"
import type { EarlierLog, EarlierObserver, Origin } from "../layers/peer/committed/EarlierLog.ts"
import { bodyReader } from "../protocol/Reading.ts"
import type { RulesId } from "../protocol/RulesId.ts"
import type { RaftGroupStorageService, SetAsideLog } from "../services/consensus/RaftGroupStorage.ts"
import type { RaftStorageError } from "../services/consensus/RaftStorage.ts"
import { StateMachine } from "../services/consensus/StateMachine.ts"
import { ageOf, compareAges } from "./committed/Carryover.ts"
import { Tip } from "./committed/CarryoverRecords.ts"
import { EarlierRooms } from "./committed/EarlierRooms.ts"
import { readCarryover } from "./committed/Snapshots.ts"

/** Call it at the first entry or snapshot that has an earlier format. */
export const openEarlierLog = (game: AnyGame, origin: Origin, observer: EarlierObserver): EarlierLog =>
  new EarlierRooms(game, origin, observer)

const readTip = bodyReader(Tip)

/** The last tip that 0.4.0 has written. The log may have moved on since. */
const tipOf = ({ tip }: Stored): Tip | null => tip === undefined ? null : readTip(tip)

/** When 0.4.0 last wrote to the log, in milliseconds since 1970, or 0 if it has not. */
export const playedAtMs = (stored: Stored): number => tipOf(stored)?.atMs ?? 0

/** Whether 0.4.0 has left the log waiting for the match of the version before it. */
const isAwaiting = (stored: Stored): boolean => {
  const tip = tipOf(stored)
  return tip !== null && compareAges(tip.age, ageOf(stored)) === 0 && readCarryover(tip.state) !== null
}

export const originOf = (stored: Stored, rules: RulesId, sessions: Bounds): Origin => {
  const tip = tipOf(stored)
  if (tip === null) return { rules }
  const covered = { ...stored, entries: stored.entries.filter(({ index }) => index <= tip.age[1]) }
  if (compareAges(tip.age, ageOf(covered)) !== 0) return { rules }
  const steps: Array<Uint8Array> = []
  const add = (step: Uint8Array): Uint8Array => {
    if (step.length > 0) steps.push(step)
    return step
  }
  replay(covered, StateMachine.make({ apply: add, restore: add, snapshot: () => tip.state }), sessions)
  return { rules, tip: { steps, state: tip.state } }
}

/**
 * 0.4.0 migrated a match into a blank copy of its log. If that never got the match, the original continues, with the
 * later of the two votes. After an undone update, the log that was played last is not that of the highest version.
 */
const originalOf = ({ hardState: blank }: Stored, logs: ReadonlyArray<SetAsideLog>): SetAsideLog | undefined => {
  const [log] = logs.filter(({ stored }) => !isAwaiting(stored))
    .sort((a, b) => playedAtMs(b.stored) - playedAtMs(a.stored) || b.version - a.version)
  if (log === undefined) return undefined
  const { commit, term, vote } = log.stored.hardState
  const isLater = blank.term > term || (blank.term === term && vote === null)
  return isLater ? { ...log, stored: { ...log.stored, hardState: { ...blank, commit } } } : log
}

/** The log that has to continue in place of the last one, if there is one. */
export const replacementFor = (
  last: Stored,
  { earlier }: RaftGroupStorageService
): Effect.Effect<SetAsideLog | undefined, RaftStorageError> =>
  isAwaiting(last) ? Effect.map(earlier, (logs) => originalOf(last, logs)) : Effect.succeed(undefined)
