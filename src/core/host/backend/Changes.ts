/** Decides which events a backend's change produces. Pure, so hosts and runners decide alike. */
import type { EventOf } from "../../../protocol/Event.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { ChangeAnswer, ChangeOf, PlayerRef, RoomChange } from "../../../protocol/RoomChange.ts"
import { schemaProblem, withoutValue } from "../../../protocol/SchemaProblem.ts"
import { check } from "../../data/ClientValues.ts"
import { hash, isEqual } from "../../data/StateHash.ts"
import { describe, loggable } from "../../data/text/Thrown.ts"
import { accountsIn, isFinished, placeholderName, withCall, withRecord } from "../../room/BackendRecord.ts"
import { hashOfAccount, isBanned } from "../../room/Bans.ts"
import * as CommandKeys from "../../room/CommandKeys.ts"
import { withOwnState } from "../../room/context/OwnState.ts"
import { isTimerRule } from "../../room/context/RuleNames.ts"
import { isOn } from "../../room/Match.ts"
import * as Outbox from "../../room/Outbox.ts"
import { effectOf, pendingIn } from "../../room/Outbox.ts"
import { phaseOf } from "../../room/Phase.ts"
import { playerColors } from "../../room/PlayerColors.ts"
import { withNewLifetime } from "../../room/Renewal.ts"
import { finishedIn } from "../../room/results/Finishers.ts"
import * as Results from "../../room/results/Results.ts"
import { winnersOf } from "../../room/results/Winners.ts"
import { type Draft, faultOf, type RoomState } from "../../room/Room.ts"
import { optionRulesOf, type Scores } from "../../room/Rules.ts"
import * as Seats from "../../room/Seats.ts"
import { digest, hashToken, tokenOfAccount } from "../../room/SeatTokens.ts"
import { hasSecrets } from "../../room/Secrets.ts"
import { decodeState, encodeState } from "../../room/StateRecords.ts"
import { isWornOut } from "../../room/Wear.ts"
import { sourceOf } from "../faults/Revision.ts"
import { type CheckedRules, stateBytesMax, StateCheck } from "../faults/StateCheck.ts"
import { attempt, Failed } from "../faults/TimeLimit.ts"
import { Trial, type Verdict } from "../faults/Trial.ts"
import { originOf } from "../RulesId.ts"
import * as Boundary from "../sequencer/Boundary.ts"
import { opening } from "../sequencer/Opening.ts"
import { isBehind } from "../sequencer/Sleep.ts"
import { dataOf, isStableId, lacksData } from "../SignIn.ts"
import { applied, type BackendRules, busy, type Decided, rejected, repeated, type Vacancy } from "./Plan.ts"

// -------------------------------------------------------------------- opening a room

// Decides on the changes that open a room: creating it, importing it, and restoring it after it has expired.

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
  for (const [at, { account: id, data, name = placeholderName(at + 1), record }] of seats.entries()) {
    if (!isStableId(id)) return rejected("invalid", "The account's id is not valid Unicode.", `seats.${at}.account`)
    if (reserved.some(({ account }) => account.id === id)) {
      return rejected("invalid", "An account can have only one seat in a room.", `seats.${at}.account`)
    }
    const checked = dataOf(data, AccountData)
    if (typeof checked === "string") {
      const detail = checked === lacksData ? "The game's AccountData schema requires data for each seat." : checked
      return rejected("invalid", detail, `seats.${at}.data`)
    }
    const account = { id, data: checked.value, ...record && { record } }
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
const create = (
  rules: BackendRules,
  target: RoomState | Vacancy,
  change: ChangeOf<"create">,
  atMs: number
): Decided => {
  const { isOpen = false, isWatchable, options: given = {}, start = false } = change
  const asked = change.seats.map(({ record: _, ...seat }) => seat)
  const created = hash([given, asked, isOpen, start, ...isWatchable ? [isWatchable] : []])
  if (!("seeds" in target)) return target.backend?.created === created ? repeated : taken
  const options = optionsOf(rules, given)
  if (typeof options === "string") return rejected("invalid", options, "options")
  const problem = countProblem(rules, options, change)
  if (problem !== null) return rejected("invalid", problem, "seats")
  const seats = seatsOf(rules, change)
  if ("_tag" in seats) return seats
  const opened = opening(target.room, target.seeds, optionRulesOf(rules) && options, null, target.before)
  return [{ ...opened, creation: { digest: created, atMs, seats, isOpen, ...isWatchable && { isWatchable }, start } }]
}

/** Why the rules cannot take a state that they have not produced, or null. */
const stateProblem = (rules: BackendRules, state: RoomState): string | null => {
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
const reopen = (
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

const importRoom = (
  rules: BackendRules,
  target: RoomState | Vacancy,
  { snapshot }: ChangeOf<"import">,
  atMs: number
): Decided => {
  const imported = hash([snapshot.seed, snapshot.seq, hash(snapshot.game)])
  if (!("seeds" in target)) return target.backend?.imported === imported ? repeated : taken
  return reopen(rules, target, withRecord(snapshot, { imported }), atMs, "snapshot")
}

// -------------------------------------------------------------------- any change

const noRoom: ChangeAnswer = rejected("not-found", "There is no such room.")
const ended: ChangeAnswer = rejected("not-found", "The room has ended.")
const suspended: ChangeAnswer = rejected(
  "suspended",
  "The room is suspended because its rules have failed. Resume it first."
)
const hasResult: ChangeAnswer = rejected("conflict", "The match has its result already.", "winner")
const congested: ChangeAnswer = rejected("busy", "The room is paused until more of its effects have been handled.")

const hasEnded = (state: RoomState): boolean => !phaseOf(state).isOpen

/** Why the rules cannot be called now, or null. */
const obstacleOf = (state: RoomState): ChangeAnswer | null =>
  hasEnded(state) ? ended : state.suspended !== undefined ? suspended : Outbox.isFull(state) ? congested : null

/** The answer for a key that the room knows, or null. */
const recalled = ({ backend }: RoomState, mark: Uint8Array, success: ChangeAnswer): ChangeAnswer | null => {
  const known = CommandKeys.find(backend?.keys ?? [], mark)
  if (known === "other") return rejected("conflict", "This key has been used for another command.", "key")
  return known && (known.refusal === null ? success : rejected("refused", known.refusal))
}

/** The key comes before the schema, so that a repeat keeps its answer after a deploy. */
const command = (rules: BackendRules, state: RoomState, change: ChangeOf<"command">, atMs: number): Decided => {
  const plain = check("command", change.command, undefined)
  if (typeof plain === "string") return rejected("invalid", plain, "command")
  const mark = CommandKeys.markOf(change.key, plain.value)
  const known = recalled(state, mark, repeated)
  if (known !== null) return known
  if (!rules.has.onCommand) return rejected("unsupported", "This game defines no Command and onCommand.")
  const checked = check("command", plain.value, rules.Command)
  if (typeof checked === "string") return rejected("invalid", checked, "command")
  const waitMs = CommandKeys.freeAtMs(state.backend?.keys ?? []) - atMs
  if (waitMs > 0) {
    const limit = `A room takes at most ${CommandKeys.keysMax} commands in ${CommandKeys.keptDays} days.`
    return rejected("limit", `${limit} Try again in ${Math.ceil(waitMs / 60_000)} min.`)
  }
  const draft: Draft = { _tag: "commanded", command: checked.value, mark, atMs }
  // A committed game's clock counts its moves.
  return obstacleOf(state) ?? (rules.ordering === "committed" ? [draft, { _tag: "tick", inputs: [] }] : [draft])
}

/** Only a gateway knows who is watching, so any account can be removed. */
const remove = (state: RoomState, { player }: ChangeOf<"remove">): Decided => {
  const record = state.seats.find(({ account, seat }) => seat === player || account?.id === player)
  if (typeof player === "string") {
    if (record === undefined && (isBanned(state, hashOfAccount(player)) || hasEnded(state))) return repeated
    return obstacleOf(state) ?? [{ _tag: "removed", seat: record?.seat ?? null, account: player, bans: true }]
  }
  if (record !== undefined) {
    return obstacleOf(state) ?? [{ _tag: "removed", seat: record.seat, account: record.account?.id ?? null }]
  }
  return player < state.nextSeat ? repeated : rejected("not-found", "Nobody has ever had this seat.", "player")
}

const erase = (rules: BackendRules, state: RoomState, { account }: ChangeOf<"erase">): Decided => {
  if (!accountsIn(state).includes(account)) return repeated
  if (!rules.has.onErase) return rejected("unsupported", "This game defines no onErase.")
  const seat = state.seats.find((record) => record.account?.id === account)?.seat ?? null
  return obstacleOf(state) ?? [{ _tag: "removed", seat, account, erases: true }]
}

const endAgain = ({ backend, match, result, seats }: RoomState, { voided, winner }: ChangeOf<"end">): ChangeAnswer => {
  if (voided === true) return result?.voided === true ? repeated : hasResult
  const seat =
    (result?.players.findLast(({ id }) => id === winner) ?? seats.find(({ account }) => account?.id === winner))
      ?.seat ?? winner
  const winners = backend?.finished?.round === (match?.round ?? 1) ? winnersOf(backend.finished) : null
  const isSame = seat === null ? winners?.length === 0 && result?.voided !== true : winners?.includes(seat as SeatId)
  return winner === undefined || isSame ? repeated : hasResult
}

/** A ranked list keeps its order, and the players whom it lacks follow. */
const withScores = (own: Scores | undefined, given: Readonly<Record<string, number>>): Scores | undefined => {
  if (Object.keys(given).length === 0) return own
  if (!Array.isArray(own)) return { ...own as Exclude<Scores, ReadonlyArray<unknown>>, ...given }
  const unlisted = Object.entries(given).map(([seat, score]) => ({ seat: Number(seat), score }))
    .filter(({ seat }) => !own.some((one) => one.seat === seat))
  return [
    ...own.map((one) => ({ ...one, score: given[one.seat] ?? one.score })),
    ...unlisted.sort((a, b) => b.score - a.score)
  ]
}

const end = (rules: BackendRules, state: RoomState, change: ChangeOf<"end">): Decided => {
  const { match, options } = state
  const { key, scores = [], voided: isVoid, winner } = change
  if (isVoid === true && winner !== undefined) return rejected("invalid", "A void match has no winner.", "winner")
  if (match?.stage === "over" || isFinished(state)) return endAgain(state, change)
  if (hasEnded(state)) return ended
  if (Outbox.isFull(state)) return congested
  const hasBegun = match === null || isOn(match)
  const players = hasBegun
    ? Results.participantsIn(state)
    : state.seats.map((record) => ({ ...Results.participantOf(record), exit: null, left: false }))
  const seatOf = (player: PlayerRef): SeatId | undefined =>
    players.findLast(({ id, seat }) => seat === player || id === player)?.seat
  const stranger = scores.findIndex(({ player }) => seatOf(player) === undefined)
  if (stranger >= 0 || (winner != null && seatOf(winner) === undefined)) {
    return rejected(
      "invalid",
      "This player is not in the match.",
      stranger >= 0 ? `scores.${stranger}.player` : "winner"
    )
  }
  const hasScores = hasBegun && (state.suspended === undefined || state.suspended.rule !== "scores")
  const found = hasScores ? attempt(() => rules.outcome(state.game)) : null
  if (found instanceof Failed && winner === undefined && isVoid !== true) return failed("scores", found.thrown)
  const outcome = found instanceof Failed ? null : found
  const all = withScores(
    outcome?.scores,
    Object.fromEntries(scores.map(({ player, score }) => [seatOf(player), score]))
  )
  // The rules have ended a game without a lobby, whose result then stands.
  const ruled = match === null && outcome?.over === true ? winnersOf(state.result ?? outcome) : null
  const named = winner === undefined ? ruled : winner === null ? [] : [seatOf(winner)!]
  const round = match === null ? 1 : match.round + (hasBegun ? 0 : 1)
  const result = Results.resultOf(
    players,
    { options, round, skills: Results.skillsIn(state, round) },
    { named, finished: hasBegun ? finishedIn(state) : [], scores: all, shownScores: all, isVoid }
  )
  const isOtherResult = isVoid === true || (winner !== undefined && !isEqual(result.winners, ruled))
  return ruled !== null && isOtherResult ? hasResult : [{ _tag: "finished", call: hash(key), result }]
}

/** A field that `State` does not list would make the next migration fail. */
const excessIn = (rules: CheckedRules, game: unknown): string | null => {
  const State = sourceOf(rules)?.State ?? rules.State
  const problem = State === undefined ? null : schemaProblem(State, game, true)
  return problem && `The state does not match the State schema: ${withoutValue(problem)}`
}

/** The timer that has suspended a room is due again at its next tick, so this tries that tick without logging it. */
const unlessDeadlineFails = (rules: BackendRules, state: RoomState, resumed: Draft, atMs: number): Decided => {
  const { reign, room, suspended: suspension, time } = state
  if (suspension === undefined || !isTimerRule(suspension.rule) || time === undefined) return [resumed]
  const timed: ReadonlyArray<Draft> = isBehind(time, suspension.atMs) ? [{ _tag: "timed", atMs }] : []
  const [failure] = new Trial(rules, stateBytesMax).decide(
    { room, state, reign, drafts: [resumed, ...timed, { _tag: "tick", inputs: [] }] },
    { atMs, disposable: null }
  ).failures
  return failure !== undefined && isTimerRule(failure.rule) ? failed(failure.rule, failure.thrown) : [resumed]
}

const resume = (
  rules: BackendRules,
  target: RoomState | Vacancy,
  { key, state: repaired }: ChangeOf<"resume">,
  atMs: number
): Decided => {
  const state = "seeds" in target ? target.expired : target
  if (state === undefined) return noRoom
  if (hasEnded(state)) return state.why === "expired" ? rejected("busy", "The room is still expiring.") : ended
  const { suspended: suspension, ...running } = state
  const game = repaired === undefined ? undefined : withOwnState(state.game, repaired)
  if (state === target && suspension === undefined) {
    return game === undefined
      ? repeated
      : rejected("conflict", "Only a suspended or expired room takes a repaired state.", "state")
  }
  const problem = game === undefined ? null : stateProblem(rules, { ...running, game }) ?? excessIn(rules, game)
  if (problem !== null) return rejected("invalid", problem, "state")
  // The host must continue from the same value that the other nodes decode.
  const repair = game !== undefined && { call: hash(key), game: decodeState(encodeState({ ...state, game }))!.game }
  if (!("seeds" in target)) {
    return unlessDeadlineFails(rules, state, { _tag: "resumed", atMs, ...(repair && { repair }) }, atMs)
  }
  const opened = reopen(rules, target, repair ? withCall({ ...state, game: repair.game }, repair.call) : state, atMs)
  return "_tag" in opened || suspension === undefined ? opened : [...opened, { _tag: "resumed", atMs }]
}

const decided = (rules: BackendRules, target: RoomState | Vacancy, change: RoomChange, atMs: number): Decided => {
  if (change._tag === "create") return create(rules, target, change, atMs)
  if (change._tag === "import") return importRoom(rules, target, change, atMs)
  if ("seeds" in target) return change._tag === "resume" ? resume(rules, target, change, atMs) : noRoom
  if (change._tag === "command") return command(rules, target, change, atMs)
  if (change._tag === "remove") return remove(target, change)
  if (change._tag === "erase") return erase(rules, target, change)
  // A late retry must not end the rematch, or put the repaired state back.
  if (target.backend?.calls?.includes(hash(change.key))) return repeated
  return change._tag === "end" ? end(rules, target, change) : resume(rules, target, change, atMs)
}

const failed = (what: string, thrown: unknown): ChangeAnswer =>
  rejected("failed", `${what} has failed: ${loggable(describe(thrown, 0))}`)

/** `atMs` is the host's clock. Never throws, although the game's schemas and `match.players` may. */
export const decide = (rules: BackendRules, target: RoomState | Vacancy, change: RoomChange, atMs: number): Decided => {
  try {
    return decided(rules, target, change, atMs)
  } catch (thrown) {
    return failed("Checking the request", thrown)
  }
}

/** The answer once the host has tried the drafts. */
export const answerOf = ([first]: ReadonlyArray<Draft>, verdict: Verdict | null): ChangeAnswer => {
  if (verdict === null) return busy
  const { events, failures: [failure], state } = verdict
  const event = events.find(({ _tag }) => _tag !== "idled")
  if (event?._tag !== first!._tag) return failure === undefined ? busy : failed(failure.rule, failure.thrown)
  return event._tag === "commanded" ? recalled(state!, event.mark, applied)! : applied
}
