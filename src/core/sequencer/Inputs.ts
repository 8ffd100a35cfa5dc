/** Decides which inputs enter a room's log. */
import type { Schema } from "effect"
import type { AppliedInput } from "../../protocol/Event.ts"
import type { PeerId, SeatId } from "../../protocol/Ids.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import type { RoomState } from "../Room.ts"
import * as Boundary from "./Boundary.ts"

export interface InputCounters {
  inputsDuplicate: number
  inputsInvalid: number
}

/**
 * Copies in normal form of the inputs before the first invalid one, which is counted. The later ones wait until the
 * client renumbers them.
 */
export const valid = (
  inputs: ReadonlyArray<NumberedInput>,
  Input: Schema.Schema.AnyNoContext,
  counters: InputCounters
): ReadonlyArray<NumberedInput> => {
  const copies: Array<NumberedInput> = []
  for (const [number, input] of inputs) {
    const checked = Boundary.input(Input, input)
    if (typeof checked === "string") {
      counters.inputsInvalid++
      break
    }
    copies.push([number, checked.value])
  }
  return copies
}

/**
 * The inputs that a committed game applies: those that are next in sequence for a present seat of `node` (null for any
 * node). Inputs of a seat that is away stay unacknowledged, so its client resends them.
 */
export const committable = (
  { seats }: RoomState,
  node: PeerId | null,
  inputs: ReadonlyArray<AppliedInput>,
  isInput: (input: unknown) => boolean
): ReadonlyArray<AppliedInput> => {
  const last = new Map<SeatId, number>()
  for (const record of seats) {
    if (record.node === (node ?? record.node) && record.awaySince === null) last.set(record.seat, record.lastInput)
  }
  return inputs.filter(([seat, number, input]) => {
    if (last.get(seat) !== number - 1 || !isInput(input)) return false
    last.set(seat, number)
    return true
  })
}
