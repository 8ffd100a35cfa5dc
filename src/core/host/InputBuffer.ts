/**
 * The host's bounded queue of inputs waiting for a tick. Each seat's inputs are in order, without gaps or duplicates.
 * In a game with `prediction`, each input also has a tick before which it is not taken.
 */
import { type AppliedInput, inputsPerTickMax } from "../../protocol/Event.ts"
import type { InputNumber, SeatId } from "../../protocol/Ids.ts"
import { inputsPerMessageMax, type NumberedInput } from "../../protocol/Input.ts"
import { eventsWeightMax, weightOf } from "../data/codec/Weight.ts"
import { isAscending, violated } from "../data/Violated.ts"

/** A seat gets no further input into a tick once its inputs there have this weight. */
const seatWeightMax = 4_096

const none: ReadonlyArray<AppliedInput> = []

export class InputBuffer {
  /** Each seat's inputs, with consecutive numbers. A queue has from 1 to `inputsPerMessageMax` of them. */
  private waiting = new Map<SeatId, Array<NumberedInput>>()
  /** The tick of each waiting input, in ascending order, for the seats whose inputs have one. */
  private readonly ticks = new Map<SeatId, ReadonlyArray<number>>()
  /** True only if no input waits. Most ticks have no inputs, and this spares them a read of the map. */
  private isEmpty = true

  /**
   * Queues a seat's new inputs and returns the number of duplicates. `applied` is the last number that the room has
   * applied. Inputs after a gap or beyond the queue's limit are dropped, and the client resends them. `ticks` has one
   * tick for each input. A duplicate keeps its first one.
   */
  offer(
    seat: SeatId,
    applied: InputNumber,
    inputs: ReadonlyArray<NumberedInput>,
    ticks?: ReadonlyArray<number>
  ): number {
    let queue = this.waiting.get(seat)
    let expected = (queue?.at(-1)?.[0] ?? applied) + 1
    let known = 0
    for (const input of inputs) {
      if (input[0] < expected) known++
      else if (input[0] === expected && (queue?.length ?? 0) < inputsPerMessageMax) {
        if (queue === undefined) {
          queue = []
          this.waiting.set(seat, queue)
        }
        queue.push(input)
        this.isEmpty = false
        if (ticks !== undefined) this.schedule(seat, ticks[input[0] - inputs[0]![0]] ?? 0)
        expected++
      } else break
    }
    return known
  }

  /** An input takes the earlier ones with it, so ticks from before the client's clock was set back do not delay it. */
  private schedule(seat: SeatId, tick: number): void {
    this.ticks.set(seat, [...this.ticks.get(seat)?.map((earlier) => Math.min(earlier, tick)) ?? [], tick])
  }

  /**
   * Takes the inputs for the next tick, sorted by seat and then by number. Each seat gets at most `perSeat`, or fewer
   * if they are large or the total would exceed a tick's limit. Only a single input may weigh more than `weightMax`
   * (see `weightOf`). The seats that do not fit wait, and come first next time. Inputs for a later `tick` stay.
   */
  take(perSeat: number, weightMax = eventsWeightMax / 4, tick = Infinity): ReadonlyArray<AppliedInput> {
    if (this.isEmpty) return none
    const isDue = (seat: SeatId, index: number): boolean => (this.ticks.get(seat)?.[index] ?? 0) <= tick
    const due: Array<SeatId> = []
    for (const seat of this.waiting.keys()) if (isDue(seat, 0)) due.push(seat)
    const each = Math.min(perSeat, Math.max(1, Math.floor(inputsPerTickMax / due.length)))
    const taken: Array<AppliedInput> = []
    let weight = 0
    const fits = (queue: ReadonlyArray<NumberedInput>): boolean =>
      queue.length > 0 && (weight === 0 || weight + weightOf(queue[0]![1]) <= weightMax)
    let served = 0
    for (const seat of due) {
      const queue = this.waiting.get(seat)!
      if (queue.length > 0 && !fits(queue)) break
      const full = weight + seatWeightMax
      let count = 0
      for (; count < each && weight < full && fits(queue) && isDue(seat, count); count++) {
        const [number, input] = queue.shift()!
        weight += weightOf(input)
        taken.push([seat, number, input])
      }
      served++
      const ticks = this.ticks.get(seat)
      if (ticks !== undefined && queue.length > 0) this.ticks.set(seat, ticks.slice(count))
      else if (ticks !== undefined) this.ticks.delete(seat)
    }
    this.moveToEnd(due.slice(0, served))
    this.isEmpty = this.waiting.size === 0
    return due.length === 1 ? taken : taken.sort((a, b) => a[0] - b[0])
  }

  /** It builds a new map, because deleting from an old one chains V8's tables together until a full collection. */
  private moveToEnd(seats: ReadonlyArray<SeatId>): void {
    const before = this.waiting
    this.waiting = new Map()
    if (seats.length < before.size) {
      const moved = new Set(seats)
      for (const [seat, queue] of before) if (!moved.has(seat)) this.waiting.set(seat, queue)
    }
    for (const seat of seats) if (before.get(seat)!.length > 0) this.waiting.set(seat, before.get(seat)!)
  }

  /** Removes and returns all queued inputs by seat, to hand them to a successor. */
  drain(): ReadonlyArray<readonly [seat: SeatId, inputs: ReadonlyArray<NumberedInput>, ticks?: ReadonlyArray<number>]> {
    const all = [...this.waiting].sort(([a], [b]) => a - b).map((queued) => {
      const ticks = this.ticks.get(queued[0])
      return ticks === undefined ? queued : [...queued, ticks] as const
    })
    this.clear()
    return all
  }

  clear(): void {
    this.waiting.clear()
    this.ticks.clear()
  }

  forget(seat: SeatId): void {
    this.waiting.delete(seat)
    this.ticks.delete(seat)
  }
}

/** Describes each violated invariant. */
export const invariants = (buffer: InputBuffer): ReadonlyArray<string> => {
  const waiting = buffer["waiting"]
  const queues = [...waiting.values()]
  return violated({
    "a seat's waiting inputs are consecutive": queues.every((queue) =>
      queue.every(([number], at) => number === queue[0]![0] + at)
    ),
    "a seat's queue is neither empty nor too long": queues.every(({ length }) =>
      length > 0 && length <= inputsPerMessageMax
    ),
    "each scheduled input has one tick, in ascending order": [...buffer["ticks"]].every(([seat, ticks]) =>
      ticks.length === waiting.get(seat)?.length && isAscending(ticks)
    ),
    "a buffer that is marked as empty has no inputs": !buffer["isEmpty"] || waiting.size === 0
  })
}
