/** Derives a match's replay id and its players' passes from the room's secret, so that no log entry has to hold them. */
import type { RoomSnapshot as RoomState, SeatRecord } from "../../../protocol/Event.ts"
import type { ReplayTicket } from "../../../protocol/MatchReplay.ts"
import { isOn } from "../../room/Match.ts"
import { digest, isGuest } from "../../room/SeatTokens.ts"
import { hasJoined } from "../../room/Secrets.ts"

const derived = (...parts: ReadonlyArray<string | number>): string => digest(JSON.stringify(parts)).slice(0, 32)

/** Null if the room has no secret. A game without matches has only round 0. */
export const replayIdOf = ({ room, secret }: RoomState, round: number): string | null =>
  secret === undefined ? null : derived("replay", room, round, secret)

/** The round that this state belongs to, or null between matches. */
export const recordedRound = ({ match }: RoomState): number | null =>
  match === null ? 0 : isOn(match) || match.stage === "over" ? match.round : null

/** A signed-in player gets none, because it would outlast signing out. */
export const passOf = ({ secret }: RoomState, id: string, { account, seat }: SeatRecord): string | null =>
  isGuest(account) ? derived("pass", id, seat, secret!) : null

/** Null unless this seat plays in the room's current or last match. */
export const ticketOf = (state: RoomState, seat: number): ReplayTicket | null => {
  const round = recordedRound(state)
  const record = state.seats.find((one) => one.seat === seat)
  if (round === null || record === undefined) return null
  const hasPlayed = (state.result?.players ?? state.leavers)?.some((one) => one.seat === seat)
  if (!hasPlayed && !hasJoined(state, record.seat)) return null
  const id = replayIdOf(state, round)
  return id === null ? null : { _tag: "replay-ticket", room: state.room, round, id, pass: passOf(state, id, record) }
}
