/**
 * The host's bounded queue of inputs waiting for a tick. Each seat's inputs are in order, without gaps or duplicates.
 */
import { type AppliedInput, inputsPerTickMax } from "../protocol/Event.ts"
import type { InputNumber, SeatId } from "../protocol/Ids.ts"
import { inputsPerMessageMax, type NumberedInput } from "../protocol/Input.ts"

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
   * if the total would exceed a tick's limit.
   */
  take(perSeat: number): ReadonlyArray<AppliedInput> {
    if (this.waiting.size === 0) return []
    const each = Math.min(perSeat, Math.max(1, Math.floor(inputsPerTickMax / this.waiting.size)))
    const taken: Array<AppliedInput> = []
    for (const seat of [...this.waiting.keys()].sort((a, b) => a - b)) {
      const queue = this.waiting.get(seat)!
      for (const [number, input] of queue.splice(0, each)) taken.push([seat, number, input])
      if (queue.length === 0) this.waiting.delete(seat)
    }
    return taken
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
