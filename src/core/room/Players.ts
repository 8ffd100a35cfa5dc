/** Applies the events that concern a room's players: taking and leaving seats, starting a match, and moderation. */
import type { Account } from "../../protocol/Account.ts"
import type { EventOf, RoomSnapshot as RoomState, SeatRecord } from "../../protocol/Event.ts"
import { type SeatId, seatIdMax, type TokenHash } from "../../protocol/Ids.ts"
import type { Match as MatchRecord } from "../../protocol/Match.ts"
import type { Measure, MeasureOf } from "../../protocol/Moderation.ts"
import { derive } from "../data/SecretRandom.ts"
import { asStored } from "../data/StoredForm.ts"
import { withoutSeat } from "./Announcing.ts"
import { afterCall, type Applying, around, callIn, withResult } from "./Applying.ts"
import { idsOf, isUnclaimed, withFormer, withSuccessor } from "./BackendRecord.ts"
import { withBan } from "./Bans.ts"
import type { Command } from "./Commands.ts"
import { playerOptionsProblem } from "./context/PlayerOptions.ts"
import * as Match from "./Match.ts"
import * as Moderation from "./Moderation.ts"
import { mayPause } from "./Pauses.ts"
import { linedUp, withTeams } from "./queue/Lineups.ts"
import * as EarlierResults from "./results/EarlierResults.ts"
import { hasFinished } from "./results/Finishers.ts"
import * as Results from "./results/Results.ts"
import type { AnyRules } from "./Rules.ts"
import { hasJoined } from "./Secrets.ts"
import { seedOf } from "./Seeds.ts"
import { withSkills } from "./Stakes.ts"
import { gameBegun } from "./Turns.ts"
import { isVacant } from "./Vacancies.ts"

/** The game's state when a room opens, or before the players of match number `round` join. */
export const initialGame = (
  rules: AnyRules,
  room: Pick<RoomState, "placed" | "secret" | "seed"> & Partial<Pick<RoomState, "game">>,
  options: unknown,
  round = 0
): unknown => {
  const { game, secret } = room
  const generator = secret === undefined ? undefined : derive(secret, round)
  return asStored(rules.initial(seedOf(room, round), options, generator, round > 0 ? game : undefined))
}

const withSeat = (state: Applying, seat: SeatId, change: (record: SeatRecord) => SeatRecord): Applying => (
  { ...state, seats: state.seats.map((record) => record.seat === seat ? change(record) : record) }
)

const withPresence = (rules: AnyRules, state: Applying, rule: "away" | "back", seat: SeatId): Applying =>
  rules.has[rule] ? afterCall(rules, state, rule, seat) : state

const withMatch = (
  rules: AnyRules,
  state: Applying,
  change: (match: MatchRecord, context: Match.Around) => MatchRecord
): Applying => state.match === null ? state : { ...state, match: change(state.match, around(rules, state)) }

export const joining = (rules: AnyRules, state: Applying, seat: SeatId): Applying =>
  afterCall(rules, state, "join", seat)

const isLate = (rules: AnyRules, { leavers, match }: RoomState, seat: SeatId): boolean =>
  rules.match?.lateJoin === true && match !== null && Match.isOn(match) && !match.players.includes(seat) &&
  leavers?.some((one) => one.seat === seat) !== true

const joiningLate = (rules: AnyRules, state: Applying, seat: SeatId): Applying =>
  joining(rules, withTeams(rules, withMatch(rules, state, (match) => Match.joined(match, seat))), seat)

/** Adds the player's seat, or replaces the vacant one with its number. */
export const withRecord = (before: RoomState, event: EventOf<"seated">): RoomState => {
  const { account, aliases, current, node, options, profile, seat, tokenHash } = event
  const record = {
    seat,
    tokenHash,
    ...(current !== undefined && { current }),
    ...(account !== undefined && { account }),
    ...(aliases !== undefined && { aliases }),
    profile,
    ...(options !== undefined && { options }),
    node,
    awaySince: null,
    lastInput: 0 as SeatRecord["lastInput"],
    inputHash: 0
  }
  const vacant = vacantSeat(before, seat)
  return {
    ...before,
    nextSeat: Math.min(Math.max(before.nextSeat, seat + 1), seatIdMax) as SeatId,
    seats: vacant ? before.seats.map((one) => one === vacant ? record : one) : [...before.seats, record]
  }
}

const vacantSeat = ({ seats }: RoomState, seat: SeatId): SeatRecord | undefined =>
  seats.find((record) => record.seat === seat && isVacant(record))

/** In a game of matches, a new seat joins the game when the next match begins, unless it may join late. */
export const entering = (rules: AnyRules, state: Applying, seat: SeatId): Applying => {
  if (state.match === null) return joining(rules, state, seat)
  return isLate(rules, state, seat) ? joiningLate(rules, state, seat) : withMatch(rules, state, Match.reconsidered)
}

export const seated = (rules: AnyRules, before: RoomState, event: EventOf<"seated">): Applying => {
  const problem = event.options && playerOptionsProblem(rules, event.options, true)
  if (problem) throw new TypeError(problem)
  const vacant = vacantSeat(before, event.seat)
  const state = withRecord(before, event)
  if (vacant === undefined) return entering(rules, state, event.seat)
  return vacant.awaySince === null ? state : back(rules, state, { ...event, _tag: "back" })
}

/** The seat keeps the record with which its match began. */
const keepingRecord = (account: Account, before: Account | undefined): Account =>
  before?.record === undefined ? account : { ...account, record: before.record }

/** A seat that has not joined the game yet brings its account to `join`. */
export const adopted = (rules: AnyRules, state: RoomState, event: EventOf<"adopted">): Applying => {
  const { account, name, seat, tokenHash } = event
  const guest = state.seats.find((record) => record.seat === seat)
  if (guest === undefined) return state
  const profile = { ...guest.profile, name }
  const aliases = [...guest.aliases ?? [], guest.tokenHash].slice(-2)
  const next = withSeat(
    withSuccessor(withFormer(state, idsOf([guest])), guest.account?.id, account.id),
    seat,
    () => ({ ...guest, account: keepingRecord(account, guest.account), aliases, profile, tokenHash })
  )
  return rules.has.onSignIn && hasJoined(state, seat) ? afterCall(rules, next, "onSignIn", seat) : next
}

export const away = (rules: AnyRules, state: RoomState, seat: SeatId): Applying =>
  withMatch(
    rules,
    withPresence(rules, withSeat(state, seat, (record) => ({ ...record, awaySince: state.clock })), "away", seat),
    (match, context) =>
      Match.isOn(match) && hasFinished(state, seat)
        ? match
        : Match.away(match, seat, context, mayPause(rules, state, seat))
  )

/** Only a log of an earlier release moves a seat without replacing its token. The first token then counts again. */
export const returned = (
  { current: before, ...record }: SeatRecord,
  { arrival, current, node }: EventOf<"back">
): SeatRecord => {
  const token = current ?? (node === record.node ? before : undefined)
  const player = arrival &&
    { account: keepingRecord(arrival.account, record.account), profile: { ...record.profile, name: arrival.name } }
  return { ...record, ...player, awaySince: null, node, ...(token !== undefined && { current: token }) }
}

/** Whether a match has several players, and all of them are away. */
export const isDeserted = ({ match, seats }: RoomState): boolean =>
  match !== null && Match.isOn(match) && match.players.length > 1 &&
  seats.every(({ awaySince, seat }) => awaySince !== null || !match.players.includes(seat))

/** A player who was away when the match began joins it now, if the game allows that. */
export const back = (rules: AnyRules, state: RoomState, event: EventOf<"back">): Applying => {
  const { seat } = event
  const joins = isLate(rules, state, seat) && state.seats.some((record) => record.seat === seat)
  // The rules have not heard of a seat that was reserved in the lobby.
  const isUnknown = !hasJoined(state, seat) && state.seats.some((record) => record.seat === seat && isUnclaimed(record))
  const reunion = state.dated !== undefined && isDeserted(state) && { reunitedAt: state.clock }
  const present = withSeat({ ...state, ...reunion }, seat, (record) => returned(record, event))
  const next = isUnknown || joins || event.isMove ? present : withPresence(rules, present, "back", seat)
  return joins
    ? joiningLate(rules, next, seat)
    : withMatch(rules, next, (match, context) => Match.back(match, seat, context))
}

const isPlaying = ({ match }: RoomState, seat: SeatId): boolean =>
  match === null || (Match.isOn(match) && match.players.includes(seat))

/** Takes a player out of the game. The rule `leave` still knows them, and afterwards the room has these `seats`. */
const withdrawn = (
  rules: AnyRules,
  state: Applying,
  { exit, seat, seats }: { readonly exit: "left" | "resigned"; readonly seat: SeatId } & Pick<RoomState, "seats">
): Applying => {
  const noted = (): Applying =>
    state.edition === undefined ? EarlierResults.leaving(state, seat) : Results.leaving(state, seat, exit)
  const next = isPlaying(state, seat)
    ? withResult({ ...noted(), seats }, callIn(rules, state, "leave", seat))
    : { ...state, seats }
  return withMatch(rules, next, (match, context) => Match.left(match, seat, rules.outcome(next.game).over, context))
}

export const left = (rules: AnyRules, before: Applying, seat: SeatId): Applying => {
  const gone = before.seats.filter((record) => record.seat === seat)
  const state = withFormer(withoutSeat(Results.decided(rules, before), seat), idsOf(gone))
  return withdrawn(rules, state, { exit: "left", seat, seats: state.seats.filter((record) => record.seat !== seat) })
}

/** The player keeps the seat, and watches the rest of the match. Of several who resign together, the last one does not win. */
export const resigned = (rules: AnyRules, state: Applying, seat: SeatId): Applying => {
  const { leavers, match, seats } = state
  if (leavers === undefined || !match!.players.includes(seat) || hasFinished(state, seat)) return state
  if (Match.isOn(match!)) return withdrawn(rules, state, { exit: "resigned", seat, seats })
  const players = match!.players.filter((one) => one !== seat)
  return { ...Results.leaving(state, seat, "resigned"), match: { ...match!, players } }
}

export const finished = (rules: AnyRules, state: Applying, seat: SeatId): Applying =>
  withMatch(rules, state, (match, context) => Match.excused(match, seat, context))

export const substituted = (rules: AnyRules, state: RoomState, seat: SeatId): Applying =>
  withMatch(rules, state, (match, context) => Match.substituted(match, seat, context))

export const abandoned = (state: RoomState): Applying =>
  isDeserted(state) ? { ...state, match: Match.over(state.match!) } : state

export const started = (
  rules: AnyRules,
  state: Applying,
  { ifReady = [], seats }: Extract<Command, { _tag: "start" }>
): Applying =>
  withMatch(
    rules,
    state,
    (match, context) =>
      Match.started(match, [...seats, ...ifReady.filter((seat) => match.ready.includes(seat))], context)
  )

/** Runs `setup`, which expects the state that `initial` has returned. */
export const setUp = (rules: AnyRules, state: Applying): Applying => afterCall(rules, state, "setup")

/** A fresh game for the match that has just been agreed on, with its players. */
export const begun = (rules: AnyRules, before: Applying): Applying => {
  const state = withSkills(rules, linedUp(rules, Results.reset(before, true)))
  const game = initialGame(rules, state, state.options, state.match!.round)
  return setUp(rules, { ...state, ...gameBegun(state), game })
}

export const acted = (rules: AnyRules, state: RoomState, { act, ballot, seat }: EventOf<"acted">): Applying => {
  const next = withMatch(rules, state, (match, context) => Match.acted(match, seat, act, ballot, context))
  if (next.match === null || next.match.round === state.match?.round) return next
  const players = begun(rules, next)
  // Whoever has taken a seat during the vote is late already.
  const late = next.seats.filter((one) => one.awaySince === null && isLate(rules, next, one.seat))
  return late.reduce((now, one) => joiningLate(rules, now, one.seat), players)
}

/** The players' records have arrived. If everybody has voted by now, repeating one vote begins the match. */
export const loaded = (rules: AnyRules, state: RoomState): Applying => {
  const { ballot = 0, votes: [seat] = [] } = state.match ?? {}
  return seat === undefined || state.suspended !== undefined
    ? state
    : acted(rules, state, { _tag: "acted", seq: state.seq, seat, act: "vote", ballot })
}

export const moderated = (rules: AnyRules, state: Applying, measure: Measure): Applying => {
  const isNobody = "seat" in measure && !state.seats.some(({ seat }) => seat === measure.seat)
  if (state.moderation === undefined || isNobody) return state
  const next = { ...state, moderation: Moderation.after(state.moderation, state, measure, state.seq) }
  switch (measure._tag) {
    case "mute":
      // The game treats a muted player as away. A player who really is away is left as is.
      return state.seats.some(({ awaySince, seat }) => seat === measure.seat && awaySince === null)
        ? withPresence(rules, next, measure.on ? "away" : "back", measure.seat)
        : next
    case "rename":
      return withSeat(
        next,
        measure.seat,
        (record) => ({ ...record, profile: { ...record.profile, name: measure.name } })
      )
    case "remove":
      // The seat exists, as checked above.
      return left(rules, Moderation.barring(next, state.seats.find(({ seat }) => seat === measure.seat)!), measure.seat)
    case "lock":
    case "close":
      return next
  }
}

export const banned = (rules: AnyRules, before: Applying, hash: TokenHash): Applying => {
  const state = withBan(before, hash)
  const seat = state.seats.find(({ tokenHash }) => tokenHash === hash)?.seat
  return seat === undefined ? state : ruled(rules, state, { _tag: "remove", seat })
}

/** Applies a measure that the rules have taken. They may repeat it on every tick. */
export const ruled = (rules: AnyRules, before: Applying, measure: MeasureOf<"lock" | "remove">): Applying => {
  if (measure._tag === "lock" ? typeof measure.on !== "boolean" : typeof measure.seat !== "number") {
    throw new TypeError("ctx.lock takes true or false, and ctx.remove takes the number of a seat.")
  }
  const state = { ...before, moderation: before.moderation ?? Moderation.begun(Moderation.nobody) }
  return Moderation.holds(state, measure) ? before : moderated(rules, state, measure)
}
