/** The result of a match, in the one form that pages, hooks and backends get. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { MatchEnd } from "../../protocol/Match.ts"
import type { Envelope } from "../../protocol/RuleEnvelope.ts"
import { isFinished } from "./BackendRecord.ts"
import type { AnyRules } from "./Rules.ts"

export const endOf = (winners: ReadonlyArray<SeatId>, data: unknown): MatchEnd => ({
  winner: winners.length === 1 ? winners[0]! : null,
  ...(winners.length > 1 || data !== undefined) && { winners },
  ...data !== undefined && { data }
})

export const winnersOf = ({ winner, winners }: MatchEnd): ReadonlyArray<SeatId> =>
  winners ?? (winner === null ? [] : [winner])

/** Null unless the match is over. The backend may have ended it, or everybody may have left it. */
export const endIn = (outcome: AnyRules["outcome"], room: RoomState): MatchEnd | null => {
  const { backend, game, match } = room
  const { result } = game as Envelope
  if (match === null ? result === null && !isFinished(room) : match.stage !== "over") return null
  const finished = backend?.finished
  const isBackends = finished !== undefined && (match === null || match.round === finished.round)
  const end: MatchEnd | null = isBackends ? finished : result && outcome(game)
  return end === null ? { winner: null } : endOf(winnersOf(end), end.data)
}
