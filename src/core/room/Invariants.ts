/**
 * The invariants of a room's state. They hold after every event that a host orders, whatever the game. `RoomSnapshot`
 * states them beside its fields.
 */
import { seatIdMax } from "../../protocol/Ids.ts"
import { equals } from "../../protocol/Reign.ts"
import { areDistinct, isAscending, violated } from "../data/Violated.ts"
import type { RoomState } from "./Room.ts"

/** Describes each violated invariant. */
export const invariants = (state: RoomState): ReadonlyArray<string> => {
  const { clock, closing, lineage, nextSeat, reign, seats, seq } = state
  const receipts = state.receipts?.kept ?? []
  return violated({
    "the lineage ends with the room's reign": equals(lineage.at(-1)?.reign ?? null, reign),
    "the lineage's events ascend, up to the latest": isAscending([...lineage.map((entry) => entry.seq), seq]),
    "the lineage's clocks ascend, up to the room's": isAscending([...lineage.map((entry) => entry.clock), clock]),
    "no two seats have the same number": areDistinct(seats.map(({ seat }) => seat)),
    "every seat's number is below the next one": nextSeat === seatIdMax || seats.every(({ seat }) => seat < nextSeat),
    "no absence begins in the future": seats.every(({ awaySince }) => (awaySince ?? 0) <= clock),
    "a closing room has no seats": closing !== true || seats.length === 0,
    "a sender has at most one receipt": areDistinct(receipts.map(({ sender }) => sender)),
    "the receipts' events ascend, up to the latest": isAscending([...receipts.map((receipt) => receipt.seq), seq])
  })
}
