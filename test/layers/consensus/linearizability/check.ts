/**
 * Checks whether a history is linearizable: whether each operation can be assigned one instant between its call and its
 * end, such that all results match the model.
 */
import { describeFailure, explain, type Failure } from "./explain.ts"
import type { Operation } from "./History.ts"
import type { Model } from "./Model.ts"
import { search } from "./search.ts"

export type Verdict<Input, Output> =
  & {
    /** The number of calls examined. */
    readonly steps: number
    /** The undecided partitions. Empty if the history is linearizable. */
    readonly undecided: ReadonlyArray<string>
  }
  & (
    | {
      readonly _tag: "linearizable"
      /** A valid order for each partition, with all known-outcome operations and those others that take effect. */
      readonly orders: ReadonlyMap<string, ReadonlyArray<Operation<Input, Output>>>
    }
    | {
      readonly _tag: "not-linearizable"
      /** The partitions with no valid order, earliest failure first. Only those that are cheap to find are listed. */
      readonly failures: readonly [Failure<Input, Output>, ...ReadonlyArray<Failure<Input, Output>>]
    }
    /** No partition was found invalid, but some ran out of steps. */
    | { readonly _tag: "unknown" }
  )

export interface Options {
  /** The calls to examine per partition, and again to explain a failure. A few million take a second. */
  readonly stepsMax: number
}

export const defaults: Options = { stepsMax: 5_000_000 }

/** All partitions are tried with this small budget first, so that an easy failure avoids searching the others. */
const firstSteps = 20_000
const moreSteps = 16

/**
 * Checks each partition separately and deterministically. It always terminates, returning "unknown" if a partition runs
 * out of steps and none is found invalid.
 */
export const check = <Input, Output, State>(
  model: Model<Input, Output, State>,
  operations: ReadonlyArray<Operation<Input, Output>>,
  options: Partial<Options> = {}
): Verdict<Input, Output> => {
  const { stepsMax } = { ...defaults, ...options }
  const orders = new Map<string, ReadonlyArray<Operation<Input, Output>>>()
  const failures: Array<Failure<Input, Output>> = []
  let undecided = [...partitions(model, operations)]
  let steps = 0
  for (let limit = firstSteps;; limit *= moreSteps) {
    const tried = undecided
    undecided = []
    for (const [partition, part] of tried) {
      const found = search(model, part, Math.min(limit, stepsMax))
      steps += found.steps
      if (found.answer === "yes") orders.set(partition, found.order.map((index) => part[index]!))
      else if (found.answer === "unknown") undecided.push([partition, part])
      else {
        const explained = explain(model, partition, part, found, stepsMax)
        steps += explained.steps
        failures.push(explained.failure)
      }
    }
    if (failures.length > 0 || undecided.length === 0 || limit >= stepsMax) break
  }
  const [first, ...others] = failures.sort((a, b) => a.last.end - b.last.end)
  const rest = { steps, undecided: undecided.map(([partition]) => partition) }
  if (first !== undefined) return { _tag: "not-linearizable", failures: [first, ...others], ...rest }
  return undecided.length > 0 ? { _tag: "unknown", ...rest } : { _tag: "linearizable", orders, ...rest }
}

/** Each partition's operations, in call order. */
const partitions = <Input, Output, State>(
  model: Model<Input, Output, State>,
  operations: ReadonlyArray<Operation<Input, Output>>
): ReadonlyMap<string, ReadonlyArray<Operation<Input, Output>>> => {
  const parts = new Map<string, Array<Operation<Input, Output>>>()
  for (const operation of operations.toSorted((a, b) => a.call - b.call)) {
    const partition = model.partition(operation.input)
    const part = parts.get(partition)
    if (part === undefined) parts.set(partition, [operation])
    else part.push(operation)
  }
  return parts
}

/** Describes the verdict, including the offending operations of a failure. */
export const describeVerdict = <Input, Output, State>(
  model: Model<Input, Output, State>,
  verdict: Verdict<Input, Output>
): string => {
  switch (verdict._tag) {
    case "linearizable":
      return "Linearizable."
    case "not-linearizable":
      return verdict.failures.map((failure) => describeFailure(model, failure)).join("\n\n")
    case "unknown":
      return `Not clear after ${verdict.steps} steps: ${verdict.undecided.join(", ")}.`
  }
}
