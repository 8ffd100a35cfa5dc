/**
 * Lets a party that is larger than a room take turns. When a match is over, the players who have been seated longest make
 * way for those who wait. Each tab decides for its own player, from the same view.
 */
import type { RoomView } from "../../protocol/View.ts"
import type { Person } from "./Joining.ts"
import { seatsOf } from "./Viewpoint.ts"

export interface Table {
  readonly view: Pick<RoomView, "match" | "room" | "seats">
  readonly seatsMax: number
  /** The other tabs. */
  readonly others: ReadonlyArray<Pick<Person, "id" | "queued" | "seats">>
}

/** Bots and absent players give up their seats anyway. */
const takenIn = ({ seats }: Table["view"]): ReadonlyArray<number> =>
  Object.entries(seats).flatMap(([seat, { away, profile }]) => away || profile.bot ? [] : [Number(seat)])

/** The free seats that are left once all who have waited since before `round` have one. It may be negative. */
const spareSeats = ({ others, seatsMax, view }: Table, round: number): number => {
  const taken = takenIn(view)
  const tabs = others.map((one) => ({ ...one, held: seatsOf(one, view).filter((seat) => taken.includes(seat)) }))
  const ahead = tabs.filter(({ held, queued }) =>
    queued?.room === view.room && queued.round < round && held.length === 0
  )
  // A tab's report may lag behind the view, so a new seat without a known owner counts for a tab that still seems to wait.
  const known = new Set([...view.match?.players ?? [], ...tabs.flatMap(({ held }) => held)])
  return seatsMax - taken.length - Math.max(0, ahead.length - taken.filter((seat) => !known.has(seat)).length)
}

/** Whether a seat is left for a player who has waited since `round`. */
export const mayTake = (table: Table, round: number): boolean => spareSeats(table, round) > 0

export const mustGiveWay = (table: Table, seat: number): boolean => {
  const { match } = table.view
  if (match?.stage !== "over") return false
  const place = takenIn(table.view).filter((one) => match.players.some((player) => player === one)).indexOf(seat)
  return place >= 0 && place < -spareSeats(table, match.round + 1)
}
