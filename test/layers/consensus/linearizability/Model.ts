import type { Operation, Outcome } from "./History.ts"

/** What `step` returns if an operation's outcome is impossible in that state. */
export const refused: unique symbol = Symbol("refused")

/**
 * An object's sequential specification, as pure functions over immutable states. A history is linearizable if each of
 * its partitions is.
 */
export interface Model<Input, Output, State> {
  /** The state of a partition before any operation. */
  readonly initial: State
  /**
   * The state after the operation, or `refused` if its output is impossible in that state. An unknown outcome matches
   * any output.
   */
  readonly step: (state: State, input: Input, outcome: Outcome<Output>) => State | typeof refused
  /** Whether the operation never changes the state. */
  readonly reads: (input: Input, outcome: Outcome<Output>) => boolean
  /** A key that is equal exactly when the states are equal. */
  readonly key: (state: State) => string | number
  /** Operations in different partitions are independent, so each partition is checked separately. */
  readonly partition: (input: Input) => string
  /** A one-line description of the input and output. */
  readonly show: (input: Input, outcome: Outcome<Output>) => string
}

/** A one-line description of an operation, its caller and its times. */
export const showOperation = <Input, Output, State>(
  model: Model<Input, Output, State>,
  { calledAt, endedAt, input, outcome, process }: Operation<Input, Output>
): string => `${model.show(input, outcome)} (process ${process}, ${calledAt}..${endedAt ?? ""})`
