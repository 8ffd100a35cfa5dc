/**
 * The search for an order of one partition's operations.
 *
 * Sources: J. M. Wing and C. Gong, Testing and Verifying Concurrent Objects, 1993 (the search); G. Lowe, Testing for
 * Linearizability, 2017 (configurations met before are left alone; the list of calls and ends).
 */
import { Configurations } from "./Configurations.ts"
import type { Operation } from "./History.ts"
import { type Model, refused } from "./Model.ts"
import { Timeline } from "./Timeline.ts"

export interface Found {
  /** Whether a valid order exists, or "unknown" if the steps ran out. */
  readonly answer: "yes" | "no" | "unknown"
  /**
   * An order, as indices. For "yes" it has every known-outcome operation; otherwise it is the longest attempt. It
   * includes the unknown-outcome operations that take effect.
   */
  readonly order: ReadonlyArray<number>
  /** The latest end before which the history is known to be linearizable. */
  readonly reached: number
  /** The number of calls examined. */
  readonly steps: number
}

/**
 * Finds an order that the model allows, and in which each operation precedes those called after its end.
 *
 * @param operations in call order
 * @param stepsMax the limit on calls examined, which may be exceeded by the number of concurrent operations; time and
 * memory are proportional to it
 */
export const search = <Input, Output, State>(
  model: Model<Input, Output, State>,
  operations: ReadonlyArray<Operation<Input, Output>>,
  stepsMax: number
): Found => new Search(model, operations, stepsMax).run()

/** The operation cannot be placed in this state, or placing it would be useless. */
const refusedOrUseless = -1
/** Used in place of a state number for a read-only operation, which is never a choice point. */
const noChoice = -1

/**
 * Places operations one at a time, each before the first remaining end. If that end's own operation cannot be placed,
 * it backtracks.
 *
 * Two shortcuts lose no valid order. A read-only operation is placed as early as possible, since any later placement
 * could be moved there. An unknown-outcome operation, being optional, is placed only where it changes the state.
 */
class Search<Input, Output, State> {
  readonly #timeline: Timeline
  readonly #configurations: Configurations
  readonly #isKnown: Uint8Array
  readonly #reads: Uint8Array
  /** Interns states, so that equal states share a number. */
  readonly #states: Array<State> = []
  readonly #numbers = new Map<string | number, number>()
  /** The placed operations in order, and the state number before each. */
  readonly #order: Array<number> = []
  readonly #statesBefore: Array<number> = []
  #state: number
  /** The number of unplaced known-outcome operations, and its minimum so far. */
  #left: number
  #leftLeast = Infinity
  #longest: ReadonlyArray<number> = []
  #reached = -Infinity
  #steps = 0

  constructor(
    private readonly model: Model<Input, Output, State>,
    private readonly operations: ReadonlyArray<Operation<Input, Output>>,
    private readonly stepsMax: number
  ) {
    this.#timeline = new Timeline(operations)
    this.#configurations = new Configurations(operations)
    this.#isKnown = Uint8Array.from(operations, ({ outcome }) => outcome._tag === "ok" ? 1 : 0)
    this.#reads = Uint8Array.from(operations, ({ input, outcome }) => model.reads(input, outcome) ? 1 : 0)
    this.#left = this.#isKnown.reduce((sum, known) => sum + known, 0)
    this.#state = this.#numberOf(model.initial)
  }

  run(): Found {
    const timeline = this.#timeline
    this.#placeReads()
    let node = timeline.first()
    while (this.#left > 0) {
      if (this.#steps >= this.stepsMax) return this.#found("unknown")
      const index = timeline.operationOf(node)
      if (timeline.isCall(node)) {
        node = this.#choose(index) ? timeline.first() : timeline.after(node)
      } else {
        this.#note(this.operations[index]!.end)
        const last = this.#takeBack()
        if (last === null) return this.#found("no")
        node = timeline.after(timeline.callOf(last))
      }
    }
    return this.#found("yes")
  }

  /**
   * Places a state-changing operation and the reads that it enables. Returns false if that configuration was already
   * visited.
   */
  #choose(index: number): boolean {
    this.#steps++
    if (this.#reads[index] === 1) return false
    const state = this.#stateAfter(index)
    if (state === refusedOrUseless) return false
    this.#place(index, this.#state)
    this.#state = state
    this.#placeReads()
    if (this.#configurations.isNew(state)) return true
    this.#takeBack()
    return false
  }

  /** Places every read-only operation that fits now. */
  #placeReads(): void {
    const timeline = this.#timeline
    let node = timeline.first()
    while (node !== 0 && timeline.isCall(node)) {
      const index = timeline.operationOf(node)
      this.#steps++
      if (this.#reads[index] === 1 && this.#stateAfter(index) !== refusedOrUseless) {
        const before = timeline.before(node)
        this.#place(index, noChoice)
        // Its end is removed too. If that was the first end, more calls are now eligible.
        node = timeline.after(before)
      } else node = timeline.after(node)
    }
  }

  /** The number of the state after the operation. */
  #stateAfter(index: number): number {
    const { input, outcome } = this.operations[index]!
    const next = this.model.step(this.#states[this.#state]!, input, outcome)
    if (next === refused) return refusedOrUseless
    const state = this.#numberOf(next)
    return state === this.#state && this.#isKnown[index] === 0 ? refusedOrUseless : state
  }

  #numberOf(state: State): number {
    const key = this.model.key(state)
    const known = this.#numbers.get(key)
    if (known !== undefined) return known
    this.#numbers.set(key, this.#states.length)
    return this.#states.push(state) - 1
  }

  #place(index: number, stateBefore: number): void {
    this.#timeline.take(index)
    this.#configurations.place(index)
    this.#order.push(index)
    this.#statesBefore.push(stateBefore)
    this.#left -= this.#isKnown[index]!
  }

  /** Undoes the last choice and everything placed after it. Returns null if there was none. */
  #takeBack(): number | null {
    for (let index = this.#order.pop(); index !== undefined; index = this.#order.pop()) {
      const state = this.#statesBefore.pop()!
      this.#timeline.putBack(index)
      this.#configurations.unplace(index)
      this.#left += this.#isKnown[index]!
      if (state === noChoice) continue
      this.#state = state
      return index
    }
    return null
  }

  /** Records the progress at a dead end: everything that ended before this end is placed. */
  #note(end: number): void {
    if (end > this.#reached) this.#reached = end
    if (this.#left < this.#leftLeast) {
      this.#leftLeast = this.#left
      this.#longest = this.#order.slice()
    }
  }

  #found(answer: Found["answer"]): Found {
    if (answer === "unknown") this.#note(-Infinity)
    const steps = this.#steps
    return answer === "yes"
      ? { answer, order: this.#order, reached: Infinity, steps }
      : { answer, order: this.#longest, reached: this.#reached, steps }
  }
}
