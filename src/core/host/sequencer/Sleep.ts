/** Decides when a room with a record of time (`core/room/RoomTime`) catches up, may sleep and has to wake. */
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Listing } from "../../../protocol/Listing.ts"
import type { OwnRoom } from "../../../protocol/OwnRoom.ts"
import type { RoomTime } from "../../../protocol/RoomTime.ts"
import { isFinished } from "../../room/BackendRecord.ts"
import { pendingIn } from "../../room/Outbox.ts"
import { holdsDeadline } from "../../room/Pauses.ts"
import type { AnyRules, RoomState } from "../../room/Room.ts"
import { turnIn, waitsFor } from "../../room/Turns.ts"
import { listedStatus, listedSummaries } from "../backend/Summaries.ts"
import { hasPlayers, roomEndMs, seatEndMs } from "./Lifecycle.ts"

/** The host logs its clock once the room's time is this far behind. */
const behindMaxMs = 1_000

/** A room falls asleep after this long without clients, unless it would have to wake within the same time. */
export const restMs = 5_000

/** If every host of a room in play has died, the room is woken within two of these, to mark its players away. */
export const lookAfterMs = 60_000

export const isBehind = ({ elapsedMs, originMs }: Pick<RoomTime, "elapsedMs" | "originMs">, wallMs: number): boolean =>
  originMs === null || wallMs - originMs - elapsedMs >= behindMaxMs

/** When the room next has something to do, in milliseconds since 1970. Null if never. */
export const wakeAtMs = (rules: AnyRules, state: RoomState): number | null => {
  const { ended, seats, time } = state
  if (time === undefined || ended) return null
  // Each new process has to retry a suspended room. One that has done so leaves it asleep (see `Retries`).
  if (state.suspended !== undefined && pendingIn(state).length === 0) return state.suspended.atMs
  if (time.originMs === null || pendingIn(state).length > 0) return 0
  const isHeld = holdsDeadline(state)
  const atMs = Math.min(
    isHeld ? Infinity : time.deadlineMs ?? Infinity,
    roomEndMs(rules, state),
    hasPlayers(state) || isHeld ? (Math.floor(time.elapsedMs / lookAfterMs) + 2) * lookAfterMs : Infinity,
    ...seats.map(({ seat }) => seatEndMs(rules, state, seat))
  )
  return atMs === Infinity ? null : Math.max(0, Math.ceil(time.originMs + atMs))
}

/** Whether nothing in the room needs a tick for a while. The caller checks for spectators. */
export const maySleep = (rules: AnyRules, state: RoomState, wallMs: number): boolean =>
  rules.lifetime !== undefined && !hasPlayers(state) && isIdle(rules, state, wallMs)

/** Whether the room has nothing to do for a while, apart from serving clients. */
export const isIdle = (rules: AnyRules, state: RoomState, wallMs: number): boolean =>
  state.suspended !== undefined ?
    pendingIn(state).length === 0 :
    state.match?.until == null && (wakeAtMs(rules, state) ?? Infinity) > wallMs + restMs

/** What to store beside the room. It changes with seats, stages, deadlines, turns, summaries and effects, and once a minute during play. */
export const listingOf = (rules: AnyRules, state: RoomState): Listing => {
  const { ended, former, match, seats, time } = state
  const status = listedStatus(rules, state)
  const summaries = listedSummaries(rules, state)
  const waitingEffects = pendingIn(state).length
  const hasDeadline = !ended && time?.deadlineMs != null && time.originMs !== null && !holdsDeadline(state)
  return {
    wakeAtMs: wakeAtMs(rules, state),
    deadlineAtMs: hasDeadline ? Math.max(0, Math.ceil(time.originMs + time.deadlineMs)) : null,
    stage: match?.stage ?? (isFinished(state) ? "over" : null),
    players: ended
      ? []
      : seats.map(({ account, profile, seat }, at) => ({
        seat,
        name: profile.name,
        id: account?.id ?? null,
        ...(summaries[at] !== undefined && { summary: summaries[at] }),
        ...(waitsFor(turnIn(rules, state), seat) && { hasTurn: true as const })
      })),
    ...(status && { status }),
    ...(former && { former }),
    ...(waitingEffects > 0 && { waitingEffects })
  }
}

/** The room as it is listed for an account, or null if the account has no seat in it. */
export const ownRoom = (
  room: RoomId,
  { deadlineAtMs, players, stage, status }: Listing,
  accountId: string
): OwnRoom | null => {
  const own = players.find(({ id }) => id === accountId)
  return own === undefined
    ? null
    : {
      room,
      seat: own.seat,
      deadlineAtMs,
      stage,
      players: players.map(({ name, seat }) => ({ seat, name })),
      ...(stage === null && status === "over" && { isOver: true }),
      ...(status === "suspended" && { isSuspended: true }),
      ...(own.hasTurn && { hasTurn: true }),
      ...(own.summary !== undefined && { summary: own.summary })
    }
}
