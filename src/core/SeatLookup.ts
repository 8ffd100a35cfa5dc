/** Finds a seat without visiting all of them, which a tick would otherwise do once for each player. */
import type { SeatRecord } from "../protocol/Event.ts"
import type { SeatId } from "../protocol/Ids.ts"

/** The seat's index, or -1. Seats are in ascending order, unless the inspector or an import has rearranged them. */
export const indexOfSeat = (seats: ReadonlyArray<Pick<SeatRecord, "seat">>, seat: SeatId): number => {
  let low = 0
  for (let high = seats.length - 1; low < high;) {
    const middle = low + high >> 1
    if (seats[middle]!.seat < seat) low = middle + 1
    else high = middle
  }
  return seats[low]?.seat === seat ? low : seats.findIndex((record) => record.seat === seat)
}
