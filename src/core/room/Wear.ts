/**
 * Measures how close a room's counters are to their maximum ("wear"). Real play never gets near it, so such a snapshot
 * is forged. A node that adopted it would soon overflow and produce snapshots that no peer accepts.
 *
 * A snapshot with wear above `wornMax` is refused. One above a half is accepted, since other nodes hold it, but the
 * next host ends that room and opens a new one. Ticks alone can never take a room from a half to `wornMax`.
 */
import { countMax, seatIdMax } from "../../protocol/Ids.ts"
import type { RoomState } from "./Room.ts"

export const wornMax = 0.75
const wornOutAt = 0.5

/** The room's highest counter as a fraction of its maximum. */
export const wear = ({ clock, match, nextSeat, seats, seq }: RoomState): number =>
  Math.max(
    nextSeat / seatIdMax,
    ...[seq, clock, match?.round ?? 0, match?.ballot ?? 0, ...seats.map(({ lastInput }) => lastInput)].map(
      (count) => count / countMax
    )
  )

export const isWornOut = (state: RoomState): boolean => wear(state) > wornOutAt
