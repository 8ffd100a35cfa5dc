/**
 * When a seat expires, when a room expires, and whether another room fits. Hosts, runners and the leader of a committed
 * log each measure the times in their own way, and decide here.
 *
 * A player is absent from the seat's `away` event until its `back`, whatever the cause: a closed page, a silent connection
 * or a missing node. A seat that moves to another device or node without an `away` has not been absent.
 */
import { roomsMax, type SeatRecord } from "../../../protocol/Event.ts"
import { mainRoom, type RoomId, type SeatId } from "../../../protocol/Ids.ts"
import { emptyRoomMs } from "../../../protocol/Limits.ts"
import { codeOfRoom, isMatchRoom, isQuickRoom } from "../../../protocol/Unlisted.ts"
import { isManaged, isUnclaimed } from "../../room/BackendRecord.ts"
import { isOn, isOpen, reconnectSeconds } from "../../room/Match.ts"
import { hasResult, pendingIn } from "../../room/Outbox.ts"
import { phaseOf } from "../../room/Phase.ts"
import { isDeserted } from "../../room/Players.ts"
import type { AnyRules, RoomState } from "../../room/Room.ts"

type Rules = Pick<AnyRules, "absenceMs" | "lifetime">

// ---------------------------------------------------------------- seats

export interface SeatTimes {
  readonly dropAfterMs: number | null
  readonly seatKeptMs: number
}

export interface SeatRules extends Rules {
  readonly has: Pick<AnyRules["has"], "step">
  // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own options type
  readonly match?: { readonly absence: (options: any) => "bot" | "forfeit" }
  readonly bot?: unknown
}

export interface Absence {
  readonly seat: SeatId
  /** Whether this long has passed since the player went away, or since the given tick. */
  readonly hasLasted: (ms: number, since?: number) => boolean
  /** Whether some nodes have restarted with a newer version, and wait there for this room. */
  readonly isSuperseded: boolean
}

/** A player whose node has been updated cannot return before the others are, so the seat is kept at least this long. */
const seatKeptForUpdateMs = 600_000

/** To send a code from a phone, a player has to leave the browser, which closes its connections. */
const invitationMs = 600_000

/** Without a `lifetime`, a room that the backend has opened waits this long for its players. It is in memory meanwhile. */
const reservedMs = 3_600_000

/** Whether this is the first player of a room with a code, who may be away to pass that code on. */
export const isInviter = ({ room }: RoomState, seat: SeatId): boolean => seat === 1 && codeOfRoom(room) !== null

/**
 * Whether no newcomer may displace an absent player. In a room of a quick match, newcomers arrive all the time, and would
 * take the seat during any reload or failover.
 */
export const reservesSeats = ({ lifetime }: Rules, { backend, match, room }: RoomState): boolean =>
  backend?.created !== undefined || lifetime !== undefined || isQuickRoom(room) || (match !== null && isOn(match))

const reconnectMs = 1_000 * reconnectSeconds

/** Whether an absent player may only be reconnecting, so that no newcomer may take the seat yet. */
export const mayBeReconnecting = ({ profile }: SeatRecord, awayMs: number): boolean =>
  profile.bot !== true && awayMs < reconnectMs

/** Whether no seat may expire yet, because players may still be reconnecting. A lifetime has its own limit. */
export const keepsAllSeats = (
  { lifetime }: Rules,
  { seatKeptAfterRestartMs }: { readonly seatKeptAfterRestartMs: number },
  sinceRestartMs: number
): boolean => lifetime === undefined && sinceRestartMs < seatKeptAfterRestartMs

/** A real-time match pauses for an absent player. Any other can wait for a phone that was locked. */
const usualDropMs = ({ has }: SeatRules): number => has.step ? 15_000 : 120_000

/** A match from which all players are away waits this many times as long as for one of them. */
const desertedFactor = 5

/** How long a player who goes away from a game in play keeps the seat, unless the game has a lifetime. */
export const keptInPlayMs = (rules: SeatRules, times: SeatTimes): number =>
  rules.absenceMs?.match ?? (rules.match === undefined ? times.seatKeptMs : times.dropAfterMs ?? usualDropMs(rules))

const isInPlay = ({ match }: RoomState, seat: SeatId): boolean =>
  match === null || (isOn(match) && match.players.includes(seat))

/**
 * The room's time at which an absent player's seat runs out. A seat that a bot plays lasts as long as the match, and none runs
 * out while all players of the match are away.
 */
export const seatEndMs = ({ absenceMs, lifetime }: Rules, state: RoomState, seat: SeatId): number => {
  const { match, time } = state
  const isPlayer = isInPlay(state, seat)
  if (lifetime === undefined || (isPlayer && (match?.substituted.includes(seat) || isDeserted(state)))) return Infinity
  const keptMs = absenceMs?.[isPlayer ? "match" : "lobby"] ?? lifetime.seatMs ?? lifetime.roomMs
  return (time?.away.find(([one]) => one === seat)?.[1] ?? Infinity) + keptMs
}

/**
 * The event that is due for an absent player's seat, or null while the seat is kept. Nobody forfeits to an opponent who is away
 * too. Once one of them is back, the others still have time to reconnect. If none returns, the match is `abandoned`.
 */
export const seatExpiry = (
  rules: SeatRules,
  times: SeatTimes,
  state: RoomState,
  { hasLasted, isSuperseded, seat }: Absence
): "abandoned" | "left" | "substituted" | null => {
  const { match, options, reunitedAt, time } = state
  if (state.suspended !== undefined) return null
  if (state.paused !== undefined) return null
  const isOver = (ms: number): boolean =>
    rules.lifetime === undefined ? hasLasted(ms) : seatEndMs(rules, state, seat) <= (time?.elapsedMs ?? 0)
  const isReserved = state.seats.some((record) => record.seat === seat && isUnclaimed(record))
  const isHeld = (): boolean => isSuperseded && !isOver(seatKeptForUpdateMs)
  const inPlayMs = keptInPlayMs(rules, times)
  if (isInPlay(state, seat) && isDeserted(state)) {
    const waitMs = Math.max(desertedFactor * inPlayMs, isReserved ? reservedMs : 0)
    return (rules.lifetime === undefined ? hasLasted(waitMs) && !isHeld() : isExpired(rules, state))
      ? "abandoned"
      : null
  }
  if (isReserved && !isOver(reservedMs)) return null
  if (match === null || !isInPlay(state, seat)) {
    const keptMs = match === null ? inPlayMs : rules.absenceMs?.lobby ?? times.seatKeptMs
    return isOver(Math.max(keptMs, isInviter(state, seat) ? invitationMs : 0)) && !isHeld() ? "left" : null
  }
  if (!match.awaited.includes(seat) || !isOver(inPlayMs)) return null
  if (reunitedAt !== undefined && !hasLasted(Math.min(reconnectMs, inPlayMs), reunitedAt)) return null
  return rules.bot !== undefined && rules.match?.absence(options) === "bot" ? "substituted" : isHeld() ? null : "left"
}

// ---------------------------------------------------------------- rooms

export { emptyRoomMs }

/** How long an empty room lasts. Its spectators report only every quarter of `emptyRoomMs`, which a code makes up for. */
export const emptyKeptMs = (state: RoomState): number =>
  isManaged(state) && state.nextSeat === 1
    ? reservedMs
    : codeOfRoom(state.room) === null
    ? emptyRoomMs
    : invitationMs + emptyRoomMs / 4

/** A room that has a lifetime or is suspended is empty only if it has never been used. */
export const isEmpty = ({ lifetime }: Rules, state: RoomState): boolean =>
  state.seats.length + pendingIn(state).length === 0 && (lifetime === undefined || state.backend === undefined) &&
  ((lifetime === undefined && state.suspended === undefined) || state.nextSeat === 1)

/** Whether the room ends if it stays like this for `emptyKeptMs`. The main room never does. */
export const isAbandoned = (rules: Rules, state: RoomState): boolean => state.room !== mainRoom && isEmpty(rules, state)

export const hasPlayers = ({ seats }: RoomState): boolean => seats.some(({ awaySince }) => awaySince === null)

/** Whether players have only waited here for a quick match. Once they have left, there is nothing to return to. */
export const isSearch = ({ match, room }: RoomState): boolean => match?.round === 0 && isQuickRoom(room)

/** Whether quick match or the queue has made the room, and nothing in it is under way or waits to be handled. */
export const isSpent = (state: RoomState): boolean => {
  const { isParty, match, room, suspended } = state
  if (!(isParty ?? isQuickRoom(room)) || suspended !== undefined || pendingIn(state).length > 0) return false
  return match === null ? hasResult(state) : isOpen(match)
}

/** The room's time at which its lifetime runs out. */
export const roomEndMs = ({ lifetime }: Rules, state: RoomState): number =>
  lifetime === undefined || state.time === undefined || hasPlayers(state)
    ? Infinity
    : state.time.usedMs +
      Math.min(lifetime.roomMs, state.seats.length === 0 && isSearch(state) ? emptyRoomMs : Infinity)

export const isExpired = (rules: Rules, state: RoomState): boolean =>
  state.suspended === undefined && roomEndMs(rules, state) <= (state.time?.elapsedMs ?? 0)

const suspendedForMs = 30 * 24 * 60 * 60 * 1_000

/** When a room that was suspended at `atMs` expires, unless a player is in it. */
export const suspensionEndMs = ({ lifetime }: Rules, atMs: number): number =>
  atMs + Math.max(suspendedForMs, lifetime?.roomMs ?? 0)

// ---------------------------------------------------------------- the room limit

/**
 * Why a room is opened or woken: a client has asked for it, the queue has made its match, or it has a deadline, an expiry or an
 * effect due.
 */
export type Demand = "client" | "match" | "due"

export const demandFor = (room: RoomId): Demand => isMatchRoom(room) ? "match" : "client"

/** The slots below a hard limit that only the queue's matches may take. Each match soon frees its players' waiting rooms. */
const matchSlots = 32

/** How many rooms clients may open. */
export const clientRoomsMax = (
  { queue }: Pick<AnyRules, "queue">,
  limit: number,
  hardLimit: number = roomsMax
): number => queue === undefined ? limit : Math.min(limit, hardLimit - matchSlots)

/** This many suspended rooms do not count towards `--max-rooms`. */
export const suspendedMax = 256

export const suspendedIn = (states: Iterable<RoomState>): number =>
  Array.from(states).filter((state) => !phaseOf(state).isSound).length

/**
 * Whether one more room fits in memory. `suspended` counts those among the open rooms. Work that is due ignores
 * `--max-rooms`, and the protocol's `hardLimit` holds for all. A match replaces at least one waiting room, so twice the limit is
 * enough for all of them to be paired at once.
 */
export const hasSlot = (
  openRooms: number,
  suspended: () => number,
  limit: number,
  demand: Demand = "client",
  hardLimit: number = roomsMax
): boolean => {
  const allowed = demand === "due" ? Infinity : demand === "match" ? 2 * limit : limit
  return openRooms < hardLimit && (openRooms < allowed || openRooms - Math.min(suspended(), suspendedMax) < allowed)
}
