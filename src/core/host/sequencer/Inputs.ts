/** Decides which inputs enter a room's log. */
import type { Schema } from "effect"
import type { AppliedInput } from "../../../protocol/Event.ts"
import type { PeerId, SeatId } from "../../../protocol/Ids.ts"
import type { NumberedInput } from "../../../protocol/Input.ts"
import type { RoomState } from "../../room/Room.ts"
import * as Boundary from "./Boundary.ts"

export interface InputCounters {
  inputsDuplicate: number
  inputsInvalid: number
}

const schemaKey = Symbol("checked against")

type Marked = ReadonlyArray<NumberedInput> & { [schemaKey]?: Schema.Schema.AnyNoContext }

/**
 * Marks a list of results of `Boundary.input`, which spares `valid` its work. The mark does not survive a link, so a host
 * still checks what other nodes send.
 */
export const markChecked = (inputs: Marked, Input: Schema.Schema.AnyNoContext): void => {
  inputs[schemaKey] = Input
}

/**
 * Copies in normal form of the inputs before the first invalid one, which is counted. The later ones wait until the
 * client renumbers them.
 */
export const valid = (
  inputs: Marked,
  Input: Schema.Schema.AnyNoContext,
  counters: InputCounters
): ReadonlyArray<NumberedInput> => {
  if (inputs[schemaKey] === Input) return inputs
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

/** The parts of a game that decide when its inputs count. */
export interface Timed {
  readonly tickRate: number
  readonly prediction?: boolean | { readonly inputDelayTicks?: number; readonly publicActions?: boolean }
}

/** How far from the room's clock an input may aim, besides the input delay. */
const aimMsMax = 1_000

const delayOf = ({ prediction }: Timed): number => typeof prediction === "object" ? prediction.inputDelayTicks ?? 0 : 0

const ticksIn = ({ tickRate }: Timed, ms: number): number => Math.ceil(ms * tickRate / 1_000)

/**
 * Enforces the input delay at a client's node, which is showing `clock`. The client had seen at least the tick of a round
 * trip ago, so an input that names less than the delay after that one counts as a typical honest input would.
 */
export const notBeforeSeen = (game: Timed, clock: number, roundTripMs: number | null) => (named: number): number => {
  const earliest = clock - Math.max(1, ticksIn(game, roundTripMs ?? Infinity)) + 1 + delayOf(game)
  return named < earliest ? earliest + 1 : named
}

/**
 * The tick at which an input counts that arrives at `clock` and names the tick `named`. An early input waits, and a late
 * one counts at once. If it names no plausible tick, it counts as made now, and so waits for the whole input delay.
 */
export const tickOf = (game: Timed, clock: number, named: number | undefined): number => {
  const delayTicks = delayOf(game)
  const aimTicks = ticksIn(game, aimMsMax)
  const next = clock + 1
  const isPlausible = named !== undefined && Number.isInteger(named) && named > Math.max(0, clock - aimTicks)
    && named <= next + delayTicks + aimTicks
  return isPlausible ? Math.max(next, named) : next + delayTicks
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
