/**
 * A room knows a player by the id with which they came, which may be that of a guest who has signed in since. The player's node
 * has all their aliases, and tells the host the one that matters in this room, as the account's `guest`.
 */
import type { RoomSnapshot as RoomState, SeatRecord } from "../../protocol/Event.ts"
import { hashOfAccount } from "./Bans.ts"
import { isOn } from "./Match.ts"
import { refusalOf } from "./Moderation.ts"
import { isInLineup } from "./queue/Lineups.ts"

/** Whether the account has given up a seat in the running match, whose secrets it has seen. */
const hasLeft = ({ former, leavers, match }: RoomState, id: string): boolean =>
  former?.ids.includes(id) === true &&
  (match === null || (isOn(match) && (leavers?.some((one) => one.id === id) ?? true)))

/** The aliases' seats that the account may take over. It plays only one seat of a match. */
export const seatsOf = (state: RoomState, id: string, aliases: ReadonlyArray<string>): ReadonlyArray<SeatRecord> =>
  hasLeft(state, id) ? [] : state.seats.filter(({ account }) => account !== undefined && aliases.includes(account.id))

/** A removal comes first, then a seat, then a reservation. Of several seats, the client gets the one that it `holds`. */
export const knownIn = (
  state: RoomState,
  id: string,
  aliases: ReadonlyArray<string>,
  holds: (record: SeatRecord) => boolean
): string | undefined => {
  const seats = seatsOf(state, id, aliases)
  const seatless = aliases.filter((alias) => !state.seats.some(({ account }) => account?.id === alias))
  return seatless.find((alias) => refusalOf(state, hashOfAccount(alias)) === "removed") ??
    (seats.find(holds) ?? seats[0])?.account?.id ??
    seatless.find((alias) => state.backend?.admitted?.includes(alias) || isInLineup(state, hashOfAccount(alias)))
}
