/** Reads what the groups of a storage hold under one name, and decides which of it is the room. Pure. */
import { isRelated, mayRun, originOf, rulesOf } from "../../../core/host/RulesId.ts"
import { hasMoves, isUnused, laterContinues } from "../../../core/replication/updates/Namesakes.ts"
import { withUndoPoint } from "../../../core/replication/updates/UndoPoints.ts"
import { phaseOf } from "../../../core/room/Phase.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { JournalRow } from "../../../protocol/Registry.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { writerOf } from "../../../upgrade/FormerRules.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import { factsOf, type RowFacts } from "../../../upgrade/RunnerRows.ts"
import { shapeOf, versionOf } from "../placement/Ring.ts"
import { hasMoved, lastRecord, parsed, restore } from "../rooms/RoomJournal.ts"
import type { RunnerContext } from "../RunnerContext.ts"

/** One group's rows of a name. */
export interface Namesake extends Omit<RowFacts, "gap"> {
  readonly group: string
  readonly last: JournalRow
  /** If set, `state` is the one with which the room left this group. */
  readonly isMoved: boolean
  /** It names its rules. Null only with a `problem`. */
  readonly state: RoomState | null
  /** Why the room cannot continue from `state`. */
  readonly problem: string | null
  /** Set if the room only keeps its name closed, because no migration leads from its version. */
  readonly lacksMigration?: true
}

/** Only the rules that ordered them apply the ticks after the last record. Undefined if there are no rows. */
export const read = (
  { game, rules }: Pick<RunnerContext, "game" | "rules">,
  group: string,
  rows: ReadonlyArray<JournalRow>
): Namesake | undefined => {
  if (rows.length === 0) return undefined
  const decoded = parsed(rows)
  const record = lastRecord(rows, decoded)
  const version = versionOf(group)
  const { gap, ...facts } = factsOf(rows, record, version)
  const found = { group, last: rows.at(-1)!, isMoved: hasMoved(rows), ...facts }
  if (typeof record === "string") return { ...found, state: null, problem: record }
  const known = { version, oldest: record.migrated?.from ?? version, shape: shapeOf(group) }
  const state = upgradeRoom(record, game, known)
  const writer = writerOf(game, record, version) as AnyGame | null
  if (!found.isMoved && writer !== null && mayRun(writer === game ? rules : rulesOf(writer), state)) {
    const loaded = restore(writer, rows, decoded)
    return loaded._tag === "ready"
      ? { ...found, state: upgradeRoom(loaded.state, game, known), problem: null }
      : { ...found, state, problem: loaded._tag === "blocked" ? loaded.reason : null }
  }
  return { ...found, state, problem: gap }
}

/** The state if it has all of the room's moves. It need not be one that these rules can load. */
export const wholeStateOf = ({ needsSnapshot, problem, state }: Namesake): RoomState | null =>
  problem !== null && needsSnapshot ? null : state

/** A room that cannot be read counts as related, so that nothing takes its name. */
export const isRelatedTo = (own: RulesId, { group, state }: Namesake): boolean =>
  state === null || versionOf(group) <= own.version || isRelated(own, originOf(state)!)

export const isLive = ({ isMoved, state }: Namesake): boolean => !isMoved && state?.ended !== true

/** Whether its group continues it only after a `transfer`, so that any group may compete for it. */
export const isReleased = ({ state }: Namesake): boolean => state !== null && !phaseOf(state).isOwned

const isJustCreated = ({ backend, lineage, seq }: RoomState): boolean =>
  backend !== undefined && seq === lineage[0]!.seq

/** A room is stored before it is first hosted. Until something happens in it, it may be a mere claim to its name. */
export const isClaim = ({ problem, state }: Namesake): boolean =>
  problem === null && ((state!.clock === 0 && isUnused(state!)) || isJustCreated(state!))

/** Of two real rooms. One that cannot be loaded counts as played. */
const laterWins = (earlier: Namesake, later: Namesake): boolean =>
  later.problem !== null ||
  (earlier.problem !== null
    ? hasMoves(later.state!)
    : laterContinues(earlier.state!, later.state!, later.hasInferredRules || earlier.hasInferredRules))

/** The rooms that have not ended, with the one that keeps the name first. The claim of the group `own` yields to all others. */
export const ranked = (all: ReadonlyArray<Namesake>, own: string): ReadonlyArray<Namesake> => {
  const rank = (one: Namesake): number => isClaim(one) ? Number(one.group !== own) : 2
  const byPlay = (a: Namesake, b: Namesake): number =>
    a.last.epoch > b.last.epoch ? (laterWins(b, a) ? -1 : 1) : laterWins(a, b) ? 1 : -1
  return all.filter(isLive)
    .sort((a, b) => rank(b) - rank(a) || (isClaim(a) ? b.last.epoch - a.last.epoch : byPlay(a, b)))
}

/** The state that is furthest in the name's log. */
export const latestOf = (all: ReadonlyArray<Namesake>): RoomState | null =>
  all.flatMap(({ state }) => state ?? []).sort((a, b) => b.seq - a.seq)[0] ?? null

/**
 * Prepares a room for an undo to `version`. It returns even if the undone version has ended it. If it carries no undo
 * point, as after a migration by an earlier release, the rows that it left behind serve as one.
 */
export const undoable = (one: Namesake, all: ReadonlyArray<Namesake>, version: number): Namesake => {
  const { isMoved, last, state } = one
  if (isMoved || state === null || originOf(state)!.version <= version) return one
  if (state.ended && (all.some(isLive) || latestOf(all) !== state)) return one
  const room = { ...state, seq: last.seq, ended: false }
  if (state.undo?.points.some((point) => point.version <= version)) return { ...one, state: room, problem: null }
  const left = latestOf(
    all.filter((other) =>
      other.isMoved && other.problem === null && versionOf(other.group) <= version
      && [state.seed, state.predecessor?.seed].includes(other.state!.seed) && other.state!.stranded === undefined
    )
  )
  if (left === null) return { ...one, problem: null }
  const { sealed: _, ...point } = left
  const undo = withUndoPoint({ ...room, game: null }, point, point.rules!.version).undo!
  return { ...one, state: { ...room, undo }, problem: null }
}
