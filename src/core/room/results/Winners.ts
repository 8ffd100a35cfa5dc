/** The winners as rules name them, which is all that 0.7.0 and earlier have shown of a result. It needs no Effect. */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { MatchEnd } from "../../../protocol/Match.ts"
import type { ShownResult } from "../../../protocol/Results.ts"

export const endOf = (winners: ReadonlyArray<SeatId>, data: unknown): MatchEnd => ({
  winner: winners.length === 1 ? winners[0]! : null,
  ...(winners.length > 1 || data !== undefined) && { winners },
  ...data !== undefined && { data }
})

export const winnersOf = ({ winner, winners }: MatchEnd): ReadonlyArray<SeatId> =>
  winners ?? (winner === null ? [] : [winner])

/** Gives places to a result that has none. */
export const withPlaces = (
  end: MatchEnd | ShownResult,
  players: ReadonlyArray<{ readonly seat: SeatId; readonly name: string; readonly bot?: boolean }>
): ShownResult => {
  if ("players" in end) return end
  const winners = winnersOf(end)
  const placed = players.map(({ bot = false, name, seat }) => {
    const place = winners.length === 0 || winners.includes(seat) ? 1 : winners.length + 1
    return { seat, name, bot, score: null, left: false, place, exit: null, ratingChange: null }
  })
  return { ...end, winners, rated: false, voided: false, players: placed }
}
