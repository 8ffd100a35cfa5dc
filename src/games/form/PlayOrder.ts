/** The order in which players take turns. It is that of their seats, unless the match has teams. */
import { groupsOf } from "../../core/data/Groups.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { Envelope, Facts } from "../../protocol/RuleEnvelope.ts"

/** Call it when players have joined. The teams alternate, and partners keep the order that they had. */
export const withOrder = (envelope: Envelope, { edition, players }: Facts): Envelope => {
  const { order = [], seats } = envelope
  const teamOf = (seat: SeatId): number | undefined => players.find((one) => one.seat === seat)?.team
  if (edition === undefined || seats.every((seat) => teamOf(seat) === undefined)) return envelope
  const playing = [...new Set([...order, ...seats])].filter((seat) => seats.includes(seat))
  const teams = [...groupsOf(playing, teamOf).values()]
  const laps = Array.from({ length: playing.length }, (_, lap) => teams.flatMap((team) => team[lap] ?? []))
  return { ...envelope, order: laps.flat() }
}

/** The one of `seats` who follows `seat`, which may have left. `seats` is ascending, and not empty. */
export const nextOf = (
  seats: ReadonlyArray<number>,
  order: ReadonlyArray<number> | undefined,
  seat: number
): number => {
  if (order === undefined) return seats.find((one) => one > seat) ?? seats[0]!
  const following = [...order.slice(order.indexOf(seat) + 1), ...order]
  return following.find((one) => seats.includes(one)) ?? seats[0]!
}
