/**
 * The confirmed state of a room, and the ticks that the rules predict after it. A predicted tick is computed once, and kept
 * until the state before it or the player's moves in it turn out to be different.
 */
import type { SeatId } from "../../../protocol/Ids.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { isSameInOrder } from "../../data/Same.ts"
import { eventOf } from "../../room/Announcing.ts"
import { callOn } from "../../room/Applying.ts"
import type { PredictedRules } from "../../room/PredictedRules.ts"
import type { RuleCall, SeatInput } from "../../room/Rules.ts"

/** An input or action of the local player that no view shows yet. */
export interface Move {
  /** The tick at which it should count. An action is applied just before that tick's `step`. */
  tick: number
  readonly seat: SeatId
  readonly isAction: boolean
  readonly value: unknown
}

export interface Tick {
  readonly clock: number
  readonly state: unknown
  readonly moves: ReadonlyArray<Move>
  /** The events that the rules have announced in it, for everyone or for one seat. */
  readonly events: ReadonlyArray<{ readonly event: unknown; readonly to: SeatId | undefined }>
  /** Whether the host would not call `step` after it, or the rules have thrown in it. */
  readonly isLast: boolean
}

export class Timeline {
  /** The confirmed tick, then the predicted ones. The array is replaced whenever a tick is taken back. */
  ticks: Array<Tick> = []
  private isMatch = false

  constructor(private readonly rules: PredictedRules, private readonly threw: (thrown: unknown) => void) {}

  /** Starts from a newer view. Returns false if it contradicts what was predicted for its tick. */
  confirm({ clock, ended, match, state }: RoomView): boolean {
    const at = clock - (this.ticks[0]?.clock ?? 0)
    const predicted = this.ticks[at]
    const isLast = ended || (match !== null && match.stage !== "playing")
    const isRight = predicted !== undefined && isSameInOrder(predicted.state, state)
    this.ticks = [
      { clock, state, moves: [], events: [], isLast },
      ...isRight && !isLast ? this.ticks.slice(at + 1) : []
    ]
    this.isMatch = match !== null
    return isRight || predicted === undefined
  }

  /** Takes back the ticks that these moves change. */
  revise(moves: ReadonlyArray<Move>): void {
    const at = this.ticks.findIndex((tick, index) => {
      const due = index === 0 ? tick.moves : this.dueAt(tick.clock, moves)
      return due.length !== tick.moves.length || due.some((move, n) => move !== tick.moves[n])
    })
    if (at > 0) this.ticks = this.ticks.slice(0, at)
  }

  /** Predicts up to this tick, and returns the number of ticks that it had to compute. */
  extend(clock: number, moves: ReadonlyArray<Move>): number {
    const { length } = this.ticks
    for (let last = this.ticks[length - 1]!; last.clock < clock && !last.isLast;) {
      last = this.after(last, this.dueAt(last.clock + 1, moves))
      this.ticks.push(last)
    }
    return this.ticks.length - length
  }

  /** The host applies a late move at once, so an overdue one is expected in the first predicted tick. */
  private dueAt(clock: number, moves: ReadonlyArray<Move>): ReadonlyArray<Move> {
    const first = this.ticks[0]!.clock + 1
    return moves.filter(({ tick }) => Math.max(tick, first) === clock)
  }

  private after(before: Tick, moves: ReadonlyArray<Move>): Tick {
    const { isMatch, rules } = this
    const clock = before.clock + 1
    const events: Array<Tick["events"][number]> = []
    const inputs: Array<SeatInput<unknown>> = []
    let { state } = before
    let isLast = false
    const take = (call: RuleCall): void => {
      const result = callOn(rules, state, call)
      if (result.refusal !== null) return
      state = result.state
      for (const command of result.commands) {
        if (command._tag === "announce") events.push({ event: eventOf(rules, command), to: command.to })
      }
      isLast = isMatch && rules.outcome(state).over
    }
    try {
      for (const { isAction, seat, value } of moves) {
        if (!isAction) inputs.push({ seat, input: value })
        else if (!isLast) take(["move", value, seat])
      }
      if (!isLast) take(["step", inputs])
      return { clock, state, moves, events, isLast }
    } catch (thrown) {
      this.threw(thrown)
      return { clock, state: before.state, moves, events: [], isLast: true }
    }
  }
}
