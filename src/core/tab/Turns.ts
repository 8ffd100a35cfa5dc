/**
 * Lets a party that is larger than a room take turns. When a match is over, the players who have been seated longest make
 * way for those who wait. Each tab decides for its own player, from the same view.
 */
import type { Queued } from "../../protocol/Party.ts"
import type { RoomView } from "../../protocol/View.ts"

export interface Table {
  readonly view: Pick<RoomView, "match" | "room" | "seats">
  readonly seatsMax: number
  /** The other tabs. */
  readonly others: ReadonlyArray<{ readonly id: string; readonly queued: Queued | null }>
}

/** Bots and absent players give up their seats anyway. */
const takenIn = ({ seats }: Table["view"]): ReadonlyArray<number> =>
  Object.entries(seats).flatMap(([seat, { away, profile }]) => away || profile.bot ? [] : [Number(seat)])

/** The free seats that are left once all who have waited since before `round` have one. It may be negative. */
const spareSeats = ({ others, seatsMax, view }: Table, round: number): number => {
  // A tab's report may lag behind the view.
  const seated = new Set<string>(Object.values(view.seats).flatMap(({ away, node }) => away ? [] : [node]))
  const ahead = others.filter(({ id, queued }) => queued?.room === view.room && queued.round < round && !seated.has(id))
  return seatsMax - takenIn(view).length - ahead.length
}

/** Whether a seat is left for a player who has waited since `round`. */
export const mayTake = (table: Table, round: number): boolean => spareSeats(table, round) > 0

export const mustGiveWay = (table: Table, seat: number): boolean => {
  const { match } = table.view
  if (match?.stage !== "over") return false
  const place = takenIn(table.view).filter((one) => match.players.some((player) => player === one)).indexOf(seat)
  return place >= 0 && place < -spareSeats(table, match.round + 1)
}
