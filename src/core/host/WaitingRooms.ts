/**
 * Brings together the players who wait in different rooms of a quick match. Every node derives the same plan from the main
 * room's list, so a move needs no event of its own. A player whom the other room refuses searches again.
 */
import type { SeatRecord } from "../../protocol/Event.ts"
import type { RoomId, SeatId } from "../../protocol/Ids.ts"
import type { OwnRoom } from "../../protocol/OwnRoom.ts"
import type { OpenRoom } from "../../protocol/QuickMatch.ts"
import { isQuickRoom } from "../../protocol/Unlisted.ts"
import * as Match from "../room/Match.ts"
import { idOf } from "../room/queue/Lineups.ts"
import { areEqual, reservedForMs } from "../room/QuickMatch.ts"
import type { RoomState } from "../room/Room.ts"
import type { AnyRules } from "../room/Rules.ts"
import * as Seats from "../room/Seats.ts"

/** Rooms merge in pairs. The longer delays apply if the players who should have moved are away, or cannot move. */
const pairedMs = 500
const unpairedMs = 1_500
const yieldMs = 3_000
/** A reservation that is older than this has probably been abandoned, and holds up no move. */
const arrivalMs = 2_000
/** A game with a lifetime keeps an absent player's seat for days, but the others wait only this long. */
export const stalledSeconds = 15
const liveSeatMsMax = 60 * 60_000

export interface Move {
  readonly to: RoomId
  /** The move is due once `basis`, the players of both rooms, has been the same for `afterMs`. */
  readonly basis: string
  readonly afterMs: number
  /** The move goes against the usual direction. A client does that only once, or it could go back and forth. */
  readonly isYielding: boolean
}

/** Whether the player's search is over. A game without matches begins with anybody's first move. */
export const hasBegun = ({ match, receipts, seats }: RoomState, seat: SeatId): boolean =>
  match === null
    ? seats.some(({ lastInput }) => lastInput > 0) || (receipts?.kept.length ?? 0) > 0
    : match.stage !== "starting" && match.players.includes(seat)

const playersMin = ({ match }: AnyRules, { options }: RoomState): number => {
  try {
    return match?.players(options).min ?? 0
  } catch {
    return 0
  }
}

/** Whether no match can begin, because players who have long been away hold too many of the seats. */
export const isStalled = (rules: AnyRules, state: RoomState): boolean => {
  if (rules.lifetime === undefined || state.match === null || !Match.isOpen(state.match)) return false
  const isGone = ({ awaySince }: SeatRecord) =>
    awaySince !== null && state.clock - awaySince >= stalledSeconds * rules.tickRate
  const gone = state.seats.filter(isGone).length
  return gone > 0 && Seats.limit(rules, state.options) - gone < playersMin(rules, state)
}

/** Whether no match can begin, because players who do not get ready hold too many of the seats. */
export const isBlocked = (rules: AnyRules, state: RoomState): boolean => {
  const { match, options, seats } = state
  if (match === null || !Match.isOpen(match)) return false
  const idle = seats.filter(({ awaySince, seat }) => awaySince === null && match.absent.includes(seat)).length
  return idle > 0 && Seats.limit(rules, options) - idle < playersMin(rules, state)
}

/** Whether a player of the last match is still here, and has not asked for another. */
export const isLingering = ({ match, seats }: RoomState): boolean =>
  match?.stage === "over" &&
  seats.some(({ profile, seat }) => !profile.bot && match.players.includes(seat) && !match.ready.includes(seat))

/** Whether quick match may take players out of the room. Those who have removed a player must not be led back to them. */
export const mayDisband = ({ match, moderation, suspended }: RoomState): boolean =>
  (match === null || Match.isOpen(match)) && suspended === undefined && moderation?.isLocked !== true &&
  (moderation?.barred.length ?? 0) === 0

/** The partly filled rooms are ranked fullest first, then oldest first, and players move up to the room before theirs. */
export const moveOf = (
  rules: AnyRules,
  fillings: ReadonlyArray<OpenRoom>,
  state: RoomState,
  { avoided, seat }: { readonly seat: SeatId; readonly avoided: ReadonlyArray<RoomId> },
  atMs: number
): Move | null => {
  const seatsMax = Seats.limit(rules, state.options)
  const present = state.seats.filter(({ awaySince, profile }) => awaySince === null && !profile.bot)
  const turn = present.findIndex((one) => one.seat === seat)
  if (turn < 0 || present.length >= seatsMax) return null
  const id = idOf(present[turn]!.tokenHash)
  const vacancies = ({ reserved, seated }: OpenRoom): number =>
    seatsMax - seated.length - reserved.filter(({ untilMs }) => atMs < untilMs - reservedForMs + arrivalMs).length
  const isCandidate = ({ isOpen, options, room, seated, untilMs }: OpenRoom): boolean =>
    untilMs > atMs && isOpen && seated.length > 0 && seated.length < seatsMax &&
    areEqual(options, state.options ?? {}) &&
    (room === state.room || !(avoided.includes(room) || seated.includes(id)))
  const ranked = fillings.filter((one) => isCandidate(one) && vacancies(one) > 0)
    .sort((a, b) => b.seated.length - a.seated.length)
  const rank = ranked.findIndex(({ room }) => room === state.room)
  if (rank < 0 || ranked.length < 2) return null
  const isYielding = rank === 0
  const target = ranked[isYielding ? 1 : rank - 1]!
  if (vacancies(target) < (isYielding ? present.length : turn + 1)) return null
  const afterMs = isYielding ? yieldMs : rank % 2 === 1 ? pairedMs : unpairedMs
  return { to: target.room, basis: `${ranked[rank]!.seated} ${target.seated}`, afterMs, isYielding }
}

/** Whether the game is played by correspondence, so that an account is expected to have several matches at once. */
export const isCorrespondence = ({ lifetime }: AnyRules): boolean =>
  lifetime !== undefined && (lifetime.seatMs ?? lifetime.roomMs) > liveSeatMsMax

/** Whether an account that searches is given this room instead. */
export const isLive = ({ isSuspended, players, room, stage }: OwnRoom): boolean =>
  !isSuspended && (stage === null ? isQuickRoom(room) && players.length > 1 : !Match.isOpen({ stage }))
