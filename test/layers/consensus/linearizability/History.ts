/**
 * What clients observed of a shared object: the operations they invoked, and how each ended. To test a service, create
 * one recorder per run, record every operation, and pass its operations to `check`.
 */

/** An operation's outcome, as its client knows it. */
export type Outcome<Output> =
  /** It took effect once between its call and its end, with this result. */
  | { readonly _tag: "ok"; readonly output: Output }
  /** It may take effect once at any time after its call, or never, as after a timeout or a lost link. */
  | { readonly _tag: "unknown" }

export const unknown: Outcome<never> = { _tag: "unknown" }
export const ok = <Output>(output: Output): Outcome<Output> => ({ _tag: "ok", output })

/**
 * One operation in a history. `call` and `end` are positions in that history. An operation precedes another if its end
 * is less than the other's call; equal positions count as overlapping.
 */
export interface Operation<Input, Output> {
  /** The caller. Used only for display. */
  readonly process: string | number
  readonly input: Input
  readonly outcome: Outcome<Output>
  readonly call: number
  /** Greater than `call`, or Infinity if the outcome is unknown. */
  readonly end: number
  /** By the recorder's clock. Used only for display. */
  readonly calledAt: number
  /** By the recorder's clock, or null if the outcome is unknown. */
  readonly endedAt: number | null
}

/** The handle that `invoke` returns. Pass it once to one of the three completion methods. */
export interface Call {
  readonly place: number
}

interface Open<Input, Output> {
  readonly process: string | number
  readonly input: Input
  readonly call: number
  readonly calledAt: number
  ending: { readonly outcome: Outcome<Output> | "failed"; readonly end: number; readonly endedAt: number | null } | null
}

/**
 * Records calls and completions in the order reported, which must be the order in which they happened. It therefore
 * suits clients in one process, in virtual or real time. A process may have several operations pending at once.
 */
export class Recorder<Input, Output> {
  readonly #calls = new Map<Call, Open<Input, Output>>()
  #places = 0

  /** @param now the time for display; defaults to the position in the history */
  constructor(private readonly now?: () => number) {}

  /** Call this just before sending an operation. Its outcome stays unknown unless it is completed. */
  invoke(process: string | number, input: Input): Call {
    const place = this.#places++
    const call: Call = { place }
    this.#calls.set(call, { process, input, call: place, calledAt: this.now?.() ?? place, ending: null })
    return call
  }

  /** The operation took effect with this result. */
  ok(call: Call, output: Output): void {
    this.#end(call, ok(output))
  }

  /** The operation definitely has no effect, so it is left out of the history. If in doubt, use `unknown`. */
  fail(call: Call): void {
    this.#end(call, "failed")
  }

  /** The client gave up: the operation may take effect later, or never. */
  unknown(call: Call): void {
    this.#end(call, unknown)
  }

  /** All operations except failed ones, in call order. Pending ones have an unknown outcome. */
  operations(): ReadonlyArray<Operation<Input, Output>> {
    return [...this.#calls.values()].flatMap(({ ending, ...began }): ReadonlyArray<Operation<Input, Output>> => {
      if (ending === null) return [{ ...began, outcome: unknown, end: Infinity, endedAt: null }]
      const { end, endedAt, outcome } = ending
      return outcome === "failed" ? [] : [{ ...began, outcome, end, endedAt }]
    })
  }

  #end(call: Call, outcome: Outcome<Output> | "failed"): void {
    const open = this.#calls.get(call)
    if (open === undefined) throw new Error(`operation ${call.place} is of another recorder`)
    if (open.ending !== null) throw new Error(`operation ${call.place} of process ${open.process} has ended already`)
    const place = this.#places++
    open.ending = outcome !== "failed" && outcome._tag === "unknown"
      ? { outcome, end: Infinity, endedAt: null }
      : { outcome, end: place, endedAt: this.now?.() ?? place }
  }
}

/**
 * The history as known up to and including a position. Later calls are omitted, and operations that ended later have an
 * unknown outcome.
 */
export const upTo = <Input, Output>(
  operations: ReadonlyArray<Operation<Input, Output>>,
  place: number
): ReadonlyArray<Operation<Input, Output>> =>
  operations
    .filter(({ call }) => call <= place)
    .map((operation) => operation.end <= place ? operation : stillOpen(operation))

/** The same, excluding that position. */
export const before = <Input, Output>(
  operations: ReadonlyArray<Operation<Input, Output>>,
  place: number
): ReadonlyArray<Operation<Input, Output>> =>
  operations
    .filter(({ call }) => call < place)
    .map((operation) => operation.end < place ? operation : stillOpen(operation))

const stillOpen = <Input, Output>(operation: Operation<Input, Output>): Operation<Input, Output> => ({
  ...operation,
  outcome: unknown,
  end: Infinity,
  endedAt: null
})
