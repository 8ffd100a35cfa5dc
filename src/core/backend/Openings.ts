/** Decides on the changes that open a room: creating it, importing it, and restoring it after it has expired. */
import type { EventOf } from "../../protocol/Event.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import type { ChangeAnswer, ChangeOf } from "../../protocol/RoomChange.ts"
import { check } from "../ClientValues.ts"
import { stateBytesMax, StateCheck } from "../faults/StateCheck.ts"
import { attempt, Failed } from "../faults/TimeLimit.ts"
import { effectOf, pendingIn } from "../Outbox.ts"
import { phaseOf } from "../Phase.ts"
import { playerColors } from "../PlayerColors.ts"
import { withNewLifetime } from "../Renewal.ts"
import { faultOf, type RoomState } from "../Room.ts"
import { optionRulesOf } from "../Rules.ts"
import * as Seats from "../Seats.ts"
import { digest, hashToken, tokenOfAccount } from "../SeatTokens.ts"
import { hasSecrets } from "../Secrets.ts"
import * as Boundary from "../sequencer/Boundary.ts"
import { opening } from "../sequencer/Opening.ts"
import { dataOf, isStableId, lacksData } from "../SignIn.ts"
import { hash } from "../StateHash.ts"
import { describe } from "../text/Thrown.ts"
import { originOf } from "../updates/RulesId.ts"
import { encodeState } from "../updates/StateRecords.ts"
import { isWornOut } from "../Wear.ts"
import { type BackendRules, type Decided, rejected, repeated, type Vacancy } from "./Plan.ts"
import { placeholderName, withRecord } from "./Record.ts"

type Reserved = NonNullable<EventOf<"opened">["creation"]>["seats"][number]

const taken: ChangeAnswer = rejected("conflict", "A room with this id exists already, with other contents.", "id")

const optionsOf = (rules: BackendRules, given: RoomOptions): RoomOptions | string => {
  const all = { ...optionRulesOf(rules)?.defaults, ...given }
  const options = Boundary.options(rules, all)
  if (options === null) {
    const checked = check("set of options", all, optionRulesOf(rules)!.Options)
    return typeof checked === "string" ? checked : "There are too many options."
  }
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(options, name))
  return unknown === undefined ? options : `The game has no option "${unknown}".`
}

const seatsOf = (
  { AccountData }: BackendRules,
  { seats }: ChangeOf<"create">
): ReadonlyArray<Reserved> | ChangeAnswer => {
  const reserved: Array<Reserved> = []
  for (const [at, { account: id, data, name = placeholderName(at + 1) }] of seats.entries()) {
    if (!isStableId(id)) return rejected("invalid", "The account's id is not valid Unicode.", `seats.${at}.account`)
    if (reserved.some(({ account }) => account.id === id)) {
      return rejected("invalid", "An account can have only one seat in a room.", `seats.${at}.account`)
    }
    const checked = dataOf(data, AccountData)
    if (typeof checked === "string") {
      const detail = checked === lacksData ? "The game's AccountData schema requires data for each seat." : checked
      return rejected("invalid", detail, `seats.${at}.data`)
    }
    const account = { id, data: checked.value }
    const profile = { name: Boundary.playerName(name), color: playerColors[at % playerColors.length]! }
    reserved.push({ account, profile, tokenHash: hashToken(tokenOfAccount(account)) })
  }
  return reserved
}

const countProblem = (
  rules: BackendRules,
  options: RoomOptions,
  { isOpen, seats, start }: ChangeOf<"create">
): string | null => {
  const max = Seats.limit(rules, options)
  if (seats.length > max) return `The room has ${max} seats, but ${seats.length} are reserved.`
  const min = isOpen && !start ? 0 : rules.match?.players(options).min ?? (isOpen ? 0 : 1)
  return seats.length < min ? `Reserve at least ${min} of the seats${start ? "" : ", or make the room open"}.` : null
}

/** A repeat is recognised by the request as it was sent, because a deploy may have changed the defaults since. */
export const create = (
  rules: BackendRules,
  target: RoomState | Vacancy,
  change: ChangeOf<"create">,
  atMs: number
): Decided => {
  const { isOpen = false, options: given = {}, start = false } = change
  const created = hash([given, change.seats, isOpen, start])
  if (!("seeds" in target)) return target.backend?.created === created ? repeated : taken
  const options = optionsOf(rules, given)
  if (typeof options === "string") return rejected("invalid", options, "options")
  const problem = countProblem(rules, options, change)
  if (problem !== null) return rejected("invalid", problem, "seats")
  const seats = seatsOf(rules, change)
  if ("_tag" in seats) return seats
  const opened = opening(target.room, target.seeds, optionRulesOf(rules) && options, null, target.before)
  return [{ ...opened, creation: { digest: created, atMs, seats, isOpen, start } }]
}

/** Why the rules cannot take a state that they have not produced, or null. */
export const stateProblem = (rules: BackendRules, state: RoomState): string | null => {
  const fault = attempt(() => {
    new StateCheck(rules, stateBytesMax).check(state, null)
    for (const pending of pendingIn(state)) if (pending._tag === "effect") effectOf(rules, pending.effect)
    return state.suspended === undefined ? faultOf(rules, state) : null
  })
  return fault &&
    (fault instanceof Failed ? "" : "The state cannot be shown: ") + describe(fault.thrown, 0).replace(/^\w+: /, "")
}

const roomProblem = (rules: BackendRules, state: RoomState): string | null => {
  const { match, nextSeat, options, seats, secret } = state
  const version = originOf(state)?.version ?? rules.version
  if (version !== rules.version) return `The room is of version ${version}, but its host runs version ${rules.version}.`
  if (!phaseOf(state).isOpen) return "The room has ended."
  if ((match === null) !== (rules.match === undefined) || (hasSecrets(rules) && secret === undefined)) {
    return "The room belongs to another game."
  }
  const numbers = new Set(seats.flatMap(({ seat }) => seat < nextSeat ? seat : []))
  if (isWornOut(state) || numbers.size < seats.length) return "The room's seats or counters are damaged."
  const chosen = optionsOf(rules, options ?? {})
  return typeof chosen === "string" ? chosen : stateProblem(rules, state)
}

/** Opens a stored room again. `field` is the part of the request that it has come from. */
export const reopen = (
  rules: BackendRules,
  { before, room, seeds }: Vacancy,
  { undo: _, ...stored }: RoomState,
  atMs: number,
  field?: string
): Decided => {
  const problem = roomProblem(rules, stored)
  if (problem !== null) return rejected(field === undefined ? "conflict" : "invalid", problem, field)
  // The original may have used the next keys of its salt.
  const salt = seeds.salt ?? (stored.outbox && digest(`${stored.outbox.salt} ${seeds.seed} ${atMs}`).slice(0, 32))
  const opened = opening(room, { ...seeds, ...(salt && { salt }) }, stored.options ?? undefined, null, before)
  return [{ ...opened, snapshot: encodeState(withRecord(withNewLifetime(stored, atMs), {})) }]
}

export const importRoom = (
  rules: BackendRules,
  target: RoomState | Vacancy,
  { snapshot }: ChangeOf<"import">,
  atMs: number
): Decided => {
  const imported = hash([snapshot.seed, snapshot.seq, hash(snapshot.game)])
  if (!("seeds" in target)) return target.backend?.imported === imported ? repeated : taken
  return reopen(rules, target, withRecord(snapshot, { imported }), atMs, "snapshot")
}
