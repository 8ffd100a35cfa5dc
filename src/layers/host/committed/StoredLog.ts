/** Reads a committed game's stored log without running Raft. */
import { describe } from "../../../core/data/text/Thrown.ts"
import { ageOf, compareAges } from "../../../core/election/group/Carryover.ts"
import { rulesOf } from "../../../core/host/RulesId.ts"
import type { Stored } from "../../../core/raft/Entry.ts"
import type { Bounds } from "../../../core/raft/Sessions.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { Tip } from "../../../protocol/Carryover.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { StateMachine, type StateMachineService } from "../../../services/consensus/StateMachine.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import { Applied } from "../../consensus/raft/Applied.ts"
import type { Origin } from "./EarlierRooms.ts"
import { RoomsMachine } from "./RoomsMachine.ts"
import { readCarryover } from "./Snapshots.ts"

const ignore = (): void => {}
const nobody = {
  opened: ignore,
  settled: ignore,
  unknownSession: ignore,
  restored: ignore,
  add: ignore,
  addEntry: ignore
}

const replay = ({ entries, snapshot }: Stored, machine: StateMachineService, sessions: Bounds): void => {
  const applied = new Applied(machine, sessions, nobody, nobody)
  if (snapshot.index > 0) applied.restore(snapshot)
  for (const entry of entries) if (entry.index > snapshot.index) applied.apply(entry)
}

const readTip = bodyReader(Tip)

/** The last tip that 0.4.0 has written. The log may have moved on since. */
export const tipOf = ({ tip }: Stored): Tip | null => tip === undefined ? null : readTip(tip)

/** Whether 0.4.0 has left the log waiting for the match of the version before it. */
export const isAwaiting = (stored: Stored): boolean => {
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

/** Why other rules cannot continue a log of an earlier release. */
export const unknownMatch = ({ name }: AnyGame, { version }: RulesId): string =>
  `The match of ${name} version ${version} cannot be updated yet: it is in the format of an earlier release of hostless, `
  + `without its last state. Nothing is lost. Start the game that saved it once on all nodes with this release, and then update it.`

export interface Contents {
  /** Each names its rules. */
  readonly rooms: ReadonlyArray<RoomState>
  readonly unreadable: ReadonlyArray<RoomId>
}

/** The rooms after the last entry, whether that is committed or not, or the reason why they are unknown. */
export const contentsOf = (game: AnyGame, stored: Stored, rules: RulesId, sessions: Bounds): Contents | string => {
  try {
    const machine = new RoomsMachine(game, rulesOf(game), originOf(stored, rules, sessions))
    replay(stored, machine, sessions)
    const { all, blocked, earlier } = machine
    return earlier?.isKnown === false ? unknownMatch(game, rules) : {
      rooms: [...all.rooms.values()].map((state) => upgradeRoom(state, game, rules)),
      unreadable: [...blocked.keys()].filter((room) => !all.rooms.has(room))
    }
  } catch (thrown) {
    return describe(thrown)
  }
}
