/**
 * Decides what becomes of a room that other rules have run, wherever it was stored. Pure. A host calls it once it has the
 * end of the room's log, and logs the result as one entry.
 */
import { withRecordings } from "../core/host/recording/Stored.ts"
import { mayRun, originOf } from "../core/host/RulesId.ts"
import { isUnused } from "../core/replication/updates/Namesakes.ts"
import * as UndoPoints from "../core/replication/updates/UndoPoints.ts"
import { noReceipts } from "../core/room/Actions.ts"
import { accountsIn, idsOf, withFormer } from "../core/room/BackendRecord.ts"
import { needsSecret, withSecret } from "../core/room/context/Generators.ts"
import { timersIn } from "../core/room/context/RoomFacts.ts"
import { reigned, type RoomState } from "../core/room/Room.ts"
import * as RoomTime from "../core/room/RoomTime.ts"
import { shifted } from "../core/room/Suspended.ts"
import type { EventOf } from "../protocol/Event.ts"
import type { RoomSecret, Seq } from "../protocol/Ids.ts"
import { equals } from "../protocol/Reign.ts"
import { turnTimer } from "../protocol/RuleEnvelope.ts"
import type { RulesId } from "../protocol/RulesId.ts"
import { upgradeRoom } from "../upgrade/Room.ts"
import type { AnyGame } from "./Game.ts"
import { load } from "./Load.ts"
import { migrate, migratesFrom, structureProblem } from "./Migrate.ts"

/**
 * - `updated`: the room continues from its latest state.
 * - `undone`: it returns to its state from before a migration.
 * - `aside`: it ends, because an undone version opened it, or because it does not fit and nobody has played in it.
 * - `stranded`: it waits for other rules. `problem` names the room and the cause, and is not for players.
 */
export type Change =
  & { readonly from: RulesId; readonly old: RoomState; readonly state: RoomState }
  & ({ readonly _tag: "updated" | "undone" | "aside" } | { readonly _tag: "stranded"; readonly problem: string })

export interface Options {
  /** The game's `rulesOf`. */
  readonly rules: RulesId
  /** Milliseconds since 1970. */
  readonly atMs: number
  /** Returns 128 bits from the system's generator, for a room whose rules have gained a secret generator. */
  readonly newSecret: () => RoomSecret
  /** Whether the operator has asked to undo this version. Otherwise its rooms stay closed, unless they are unused. */
  readonly mayUndo: (version: number) => boolean
}

const savedBy = ({ name }: AnyGame, { room }: RoomState, version: number): string =>
  `Room "${room}" was saved by version ${version} of ${name}`

const hasTimer = ({ has, written }: AnyGame, name: string): boolean =>
  name === turnTimer
    ? has.turns
    : [`timers.${name}`, `lobby.timers.${name}`].some((rule) => Object.hasOwn(written, rule))

/** The room under other code of its own version. */
const refitted = (game: AnyGame, rules: RulesId, old: RoomState): RoomState | string => {
  const loaded = load(game, old)
  if (loaded._tag === "blocked") {
    return `${savedBy(game, old, game.version)}, whose State has changed without a new version: ${loaded.reason}.`
  }
  const problem = structureProblem(game, old)
  if (problem !== null) return `${savedBy(game, old, game.version)}, and does not fit these rules: ${problem}.`
  const lost = timersIn(old).find(({ name }) => !hasTimer(game, name))
  if (lost !== undefined) {
    const what = lost.name === turnTimer
      ? "a turn with a time limit is running, but the game has no turns"
      : `its timer "${lost.name}" is running, but the game has no such timer`
    return `${savedBy(game, old, game.version)}, and ${what}.`
  }
  const { match, receipts, seq, time = RoomTime.keepsTime(game) ? RoomTime.begunIn(game, old) : undefined } = old
  return {
    ...old,
    ...(match && old.rules!.shape !== rules.shape && { match: { ...match, held: [] } }),
    ...(game.Action !== undefined && { receipts: receipts ?? noReceipts(seq) }),
    ...(time && { time })
  }
}

const forward = (game: AnyGame, { newSecret, rules }: Options, old: RoomState): RoomState | string => {
  const { version } = old.rules!
  const room = withSecret(game, old, newSecret)
  if (version === game.version) return refitted(game, rules, withRecordings(room, old))
  if (!migratesFrom(game, version)) {
    return `${savedBy(game, old, version)}, for which version ${game.version} has no migration.`
  }
  const state = migrate(game, version, room)
  return typeof state === "string" ? state : UndoPoints.withUndoPoint(state, old, version)
}

/** Players prove their seats with their latest tokens, and actions that were sent before the undo must not follow it. */
const backward = (game: AnyGame, options: Options, old: RoomState): RoomState | string => {
  const { version } = old.rules!
  const point = UndoPoints.restored(UndoPoints.undoOf(old, version), game.version)
  if (point?.rules === undefined || point.room !== old.room || point.seq > old.seq) {
    return `${savedBy(game, old, version)}, and its state from version ${game.version} is no longer kept.`
  }
  const seats = point.seats.map((record) => {
    const current = old.seats.find(({ tokenHash }) => tokenHash === record.tokenHash)?.current
    return current === undefined ? record : { ...record, current }
  })
  const joinedSince = accountsIn(old).filter((id) => !idsOf(seats).includes(id))
  return forward(
    game,
    options,
    withFormer({ ...upgradeRoom(point, game, null), seats, unsealedAt: old.seq + 1 as Seq }, joinedSince)
  )
}

/** No time passes in a stranded room. */
const released = ({ sealed: _, stranded, ...state }: RoomState, atMs: number): RoomState =>
  stranded === undefined ? state : {
    ...state,
    rules: stranded.rules,
    ...(state.time && !state.suspended && { time: shifted(state.time, Math.max(0, atMs - stranded.atMs)) })
  }

export const strand = (old: RoomState, problem: string, { atMs, rules }: Pick<Options, "atMs" | "rules">): Change => {
  const from = originOf(old)!
  const state = { ...old, rules, stranded: old.stranded ?? { rules: from, atMs: Math.max(0, Math.round(atMs)) } }
  return { _tag: "stranded", from, old, state, problem }
}

/** Rules without a fingerprint keep their id when they drop `prediction`, so the room itself has to show that. */
export const needsChange = (game: AnyGame, rules: RulesId, old: RoomState): boolean =>
  !old.ended && (!mayRun(rules, old) || needsSecret(game, old))

/** Null if the game may run the room as it is. */
export const decide = (game: AnyGame, stored: RoomState, options: Options): Change | null => {
  const { atMs, mayUndo, rules } = options
  if (!needsChange(game, rules, stored)) return null
  const old = stored.rules === undefined ? { ...stored, rules } : stored
  const from = originOf(old)!
  const aside: Change = { _tag: "aside", from, old, state: { ...old, ended: true, why: "undone" } }
  const stranded = (problem: string): Change => strand(old, problem, { atMs, rules })
  const isUndo = from.version > game.version
  if (isUndo && !mayUndo(from.version) && !isUnused(old)) {
    return stranded(`${savedBy(game, old, from.version)}, but this server runs version ${game.version}.`)
  }
  if (isUndo && UndoPoints.undoOf(old, from.version).bornIn > game.version) return aside
  const state = (isUndo ? backward : forward)(game, options, released(old, atMs))
  if (typeof state === "string") return isUnused(old) ? aside : stranded(state)
  if (!isUndo) return { _tag: "updated", from, old, state: { ...state, rules } }
  const undo = { ...state.undo!, ...(mayUndo(from.version) && { undone: from.version }) }
  return { _tag: "undone", from, old, state: { ...state, rules, undo } }
}

/**
 * The state that the change's entry carries. The entry follows the room's last event, and also does the work of `first`.
 * After an undo, that epoch's lineage begins where the restored state ends. A room can return within the epoch in which it
 * left, and a lineage names each epoch once, so it then forgets that stay.
 */
export const entryOf = ({ old, state }: Change, first: Omit<EventOf<"reigned">, "_tag" | "seq">): RoomState => {
  const lineage = state.lineage.slice(state.lineage.findLastIndex(({ reign }) => equals(reign, first.reign)) + 1)
  const event = { ...first, _tag: "reigned", seq: state.seq + 1 as Seq, isTried: true, rules: state.rules! } as const
  return { ...reigned({ ...state, lineage }, event), seq: old.seq + 1 as Seq }
}
