/**
 * The host's bounded queue of inputs waiting for a tick. Each seat's inputs are in order, without gaps or duplicates.
 */
import { type AppliedInput, inputsPerTickMax } from "../protocol/Event.ts"
import type { InputNumber, SeatId } from "../protocol/Ids.ts"
import { inputsPerMessageMax, type NumberedInput } from "../protocol/Input.ts"
import { eventsWeightMax, weightOf } from "./codec/Weight.ts"

/** A seat gets no further input into a tick once its inputs there have this weight. */
const seatWeightMax = 4_096

export class InputBuffer {
  private readonly waiting = new Map<SeatId, Array<NumberedInput>>()

  /**
   * Queues a seat's new inputs and returns the number of duplicates. `applied` is the last number that the room has
   * applied. Inputs after a gap or beyond the queue's limit are dropped, and the client resends them.
   */
  offer(seat: SeatId, applied: InputNumber, inputs: ReadonlyArray<NumberedInput>): number {
    let queue = this.waiting.get(seat)
    let expected = (queue?.at(-1)?.[0] ?? applied) + 1
    let known = 0
    for (const input of inputs) {
      if (input[0] < expected) known++
      else if (input[0] === expected && (queue?.length ?? 0) < inputsPerMessageMax) {
        if (queue === undefined) this.waiting.set(seat, queue = [])
        queue.push(input)
        expected++
      } else break
    }
    return known
  }

  /**
   * Takes the inputs for the next tick, sorted by seat and then by number. Each seat gets at most `perSeat`, or fewer
   * if they are large or the total would exceed a tick's limit. Only a single input may weigh more than `weightMax`
   * (see `weightOf`). The seats that do not fit wait, and come first next time.
   */
  take(perSeat: number, weightMax = eventsWeightMax / 4): ReadonlyArray<AppliedInput> {
    if (this.waiting.size === 0) return []
    const each = Math.min(perSeat, Math.max(1, Math.floor(inputsPerTickMax / this.waiting.size)))
    const taken: Array<AppliedInput> = []
    let weight = 0
    const fits = ([next]: ReadonlyArray<NumberedInput>): boolean =>
      next !== undefined && (weight === 0 || weight + weightOf(next[1]) <= weightMax)
    for (const [seat, queue] of Array.from(this.waiting)) {
      if (queue.length > 0 && !fits(queue)) break
      const full = weight + seatWeightMax
      for (let count = 0; count < each && weight < full && fits(queue); count++) {
        const [number, input] = queue.shift()!
        weight += weightOf(input)
        taken.push([seat, number, input])
      }
      this.waiting.delete(seat)
      if (queue.length > 0) this.waiting.set(seat, queue)
    }
    return taken.sort(([a], [b]) => a - b)
  }

  /** Removes and returns all queued inputs by seat, to hand them to a successor. */
  drain(): ReadonlyArray<readonly [SeatId, ReadonlyArray<NumberedInput>]> {
    const all = [...this.waiting].sort(([a], [b]) => a - b)
    this.waiting.clear()
    return all
  }

  forget(seat: SeatId): void {
    this.waiting.delete(seat)
  }
}
