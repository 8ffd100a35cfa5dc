/**
 * Converts a room's state from an older version of its game. Pure, so every node gets the same result. Only a state can
 * be converted: an event that the old rules have not applied yet must never reach the new ones.
 */
import { asStored } from "../core/data/StoredForm.ts"
import { attempt, orThrow } from "../core/host/faults/TimeLimit.ts"
import * as Boundary from "../core/host/sequencer/Boundary.ts"
import { noReceipts } from "../core/room/Actions.ts"
import { forgotten } from "../core/room/Announcing.ts"
import { generatorFor } from "../core/room/context/Generators.ts"
import { playerOptionsProblem } from "../core/room/context/PlayerOptions.ts"
import { timersIn } from "../core/room/context/RoomFacts.ts"
import { faultOf, type RoomState } from "../core/room/Room.ts"
import * as RoomTime from "../core/room/RoomTime.ts"
import { ruleReturns } from "../core/room/RuleReturns.ts"
import { optionRulesOf } from "../core/room/Rules.ts"
import type { SeatRecord } from "../protocol/Event.ts"
import { decodeBody, encodeBody } from "../protocol/Frame.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import type { Pending } from "../protocol/Outbox.ts"
import type { Envelope } from "../protocol/RuleEnvelope.ts"
import { schemaProblem, withoutValue } from "../protocol/SchemaProblem.ts"
import { hasSecrets } from "../protocol/View.ts"
import type { AnyGame, Migration } from "./Game.ts"
import { againstLimit, contentCheck, sizeOf, snapshotBytesMax } from "./StateProblems.ts"

/** Whether the game has migrations from that version to its own. `game` has ruled out gaps. */
export const migratesFrom = ({ migrations, version }: AnyGame, from: number): boolean =>
  from < version && migrations?.[from] !== undefined

/** The reason why a room cannot be migrated. */
class Unfit extends Error {}

/** A copy as another node would decode it, which a careless migration may also change. */
const copyOf = <A>(value: A): A => decodeBody(encodeBody(value, "msgpack")) as A

/** The steps for the state also get the `room`. */
const convert = (
  game: AnyGame,
  from: number,
  part: keyof Migration,
  given: unknown,
  ...room: [RoomState?]
): unknown => {
  let value = given
  for (let version = from; version < game.version; version++) {
    const change = game.migrations![version]![part]
    try {
      if (change !== undefined) value = Reflect.apply(change, undefined, [value, ...room])
    } catch (thrown) {
      throw new Unfit(`migrations[${version}] threw ${thrown}`)
    }
    if (value === undefined || value instanceof Promise) {
      throw new Unfit(`migrations[${version}] must return the new ${part} itself`)
    }
    ruleReturns.count++
  }
  return value
}

/**
 * `room` is converted already, apart from its game. The generator is replaced, because clients have seen it if the old version had
 * `prediction`, and will see it if the new one has.
 */
const stateOf = (game: AnyGame, from: number, room: RoomState): Envelope => {
  const { facts: _, ...kept } = room.game as Envelope
  const old = { ...kept, random: generatorFor(room), timers: timersIn(room) }
  const state = asStored(convert(game, from, "state", old, room)) as Envelope
  const problem = contentCheck(game)(state)
  if (problem !== null) throw new Unfit(problem)
  const excess = schemaProblem(game.State, state, true)
  if (excess === null) return state
  throw new Unfit(`the state does not match the State schema: ${hasSecrets(game) ? withoutValue(excess) : excess}`)
}

/** Options that the new version has added get their defaults. */
const optionsOf = (game: AnyGame, from: number, old: RoomState["options"]): RoomState["options"] => {
  const rules = optionRulesOf(game)
  if (rules === undefined) return null
  const given = { ...rules.defaults, ...convert(game, from, "options", old ?? {}) as object }
  const options = Boundary.options(game, given)
  if (options !== null) return options
  throw new Unfit(`the room's options do not match Options: ${schemaProblem(rules.Options, given) ?? "too many"}`)
}

const pendingOf = (game: AnyGame, from: number, pending: Pending): Pending => {
  if (pending._tag !== "effect") return pending
  const effect = convert(game, from, "effect", pending.effect)
  const problem = game.Effect === undefined ? "this version has none" : schemaProblem(game.Effect, effect)
  if (problem === null) return { ...pending, effect }
  throw new Unfit(`a waiting effect does not match the Effect schema: ${withoutValue(problem)}`)
}

const withPlayerOptions = (game: AnyGame, from: number, { options: old, ...record }: SeatRecord): SeatRecord => {
  if (old === undefined || game.playerOptions === undefined) return record
  const options = convert(game, from, "playerOptions", old) as RoomOptions
  const problem = playerOptionsProblem(game, options, true)
  if (problem === null) return { ...record, options }
  throw new Unfit(`the options of seat ${record.seat} do not fit. ${withoutValue(problem)}`)
}

/** `join` gets an account's data again in each match. */
const seatOf = (game: AnyGame, from: number, old: SeatRecord): SeatRecord => {
  const record = withPlayerOptions(game, from, old)
  if (record.account === undefined) return record
  const data = convert(game, from, "accountData", record.account.data)
  const problem = game.AccountData && schemaProblem(game.AccountData, data)
  if (problem == null) return { ...record, account: { ...record.account, data } }
  throw new Unfit(`the account of seat ${record.seat} does not match AccountData: ${withoutValue(problem)}`)
}

/** A difference between the room and the game that no migration can bridge. */
export const structureProblem = (game: AnyGame, { match, secret }: RoomState): string | null =>
  (match === null) !== (game.match === undefined)
    ? `players.min is set ${match === null ? "now, but was not" : "no longer, but was"} when the room was opened`
    : hasSecrets(game) && secret === undefined
    ? "the room was opened without a secret generator"
    : null

const converted = (game: AnyGame, from: number, old: RoomState): RoomState => {
  const { events: _e, match, outbox, receipts, sealed: _, seatEvents: _s, seq, time, ...others } = old
  const { rules: _r, stranded: _t, undo: _u, ...rest } = others
  const problem = structureProblem(game, old)
  if (problem !== null) throw new Unfit(problem)
  const kept = time ?? RoomTime.begunIn(game, old)
  const room: RoomState = {
    ...rest,
    seq,
    seats: old.seats.map((record) => seatOf(game, from, record)),
    options: optionsOf(game, from, old.options),
    // Held inputs have the old version's form.
    match: match && { ...match, held: [] },
    ...((receipts ?? game.Action) !== undefined && { receipts: receipts ?? noReceipts(seq) }),
    ...(outbox && { outbox: { ...outbox, pending: outbox.pending.map((one) => pendingOf(game, from, one)) } }),
    ...(RoomTime.keepsTime(game) && { time: kept }),
    ...(old.suspended &&
      {
        suspended: {
          ...old.suspended,
          answers: old.suspended.answers.map((one) => ({ ...one, effect: convert(game, from, "effect", one.effect) }))
        }
      }),
    migrated: { from, seq },
    ...forgotten(game, old)
  }
  const state = stateOf(game, from, { ...room, ...time && { time } })
  if (room.time === undefined) return { ...room, game: state }
  const deadlineMs = state.timers[0]?.atMs ?? null
  return { ...room, time: { ...kept, deadlineMs }, game: state }
}

/**
 * The room in the game's own version, at the same position of its log, or a sentence that names the room and says why
 * it cannot be migrated. `old` is left as it is. Call it only if `migratesFrom` holds, and after `withSecret`. The
 * sentence can quote hidden state, so it is not for players.
 */
export const migrate = (game: AnyGame, from: number, old: RoomState): RoomState | string => {
  try {
    const state = copyOf(orThrow(attempt(() => converted(game, from, copyOf(old)))))
    const fault = attempt(() => faultOf(game, state))
    const bytes = sizeOf(state)
    if (fault !== null) throw new Unfit(`view, privateView or scores threw ${fault.thrown}`)
    if (bytes > snapshotBytesMax) throw new Unfit(`the new state has ${againstLimit(bytes)}`)
    return state
  } catch (thrown) {
    const reason = thrown instanceof Unfit ? thrown.message : String(thrown)
    return `Room "${old.room}" cannot be migrated from version ${from} to ${game.version} of ${game.name}: ${
      reason.replace(/\.$/, "")
    }.`
  }
}
