/** Explains why a history is not linearizable: its longest valid prefix, and the operations that cannot be placed. */
import { before, type Operation, upTo } from "./History.ts"
import { type Model, showOperation } from "./Model.ts"
import { type Found, search } from "./search.ts"

/** Why a partition is not linearizable. */
export interface Failure<Input, Output> {
  readonly partition: string
  /** The longest linearizable prefix, which is everything before `last.end`. */
  readonly prefix: ReadonlyArray<Operation<Input, Output>>
  /** The operation whose end makes the history invalid. */
  readonly last: Operation<Input, Output>
  /** False if the steps ran out. `prefix` is then linearizable, but a longer one might be too. */
  readonly exact: boolean
  /** The order that placed the most known-outcome operations, up to and including that end. */
  readonly order: ReadonlyArray<Operation<Input, Output>>
  /** The completed operations that do not fit into that order. Never empty. */
  readonly unplaced: ReadonlyArray<Operation<Input, Output>>
}

/**
 * Finds the first end at which an invalid history becomes invalid, starting from the end that the search reached. An
 * invalid prefix stays invalid whatever follows. The end reached is nearly always the answer, unless an operation
 * pending at that point could have had a different result.
 *
 * @param part one partition's operations, in call order
 * @param whole the result of a search that answered "no"
 */
export const explain = <Input, Output, State>(
  model: Model<Input, Output, State>,
  partition: string,
  part: ReadonlyArray<Operation<Input, Output>>,
  whole: Found,
  stepsMax: number
): { readonly failure: Failure<Input, Output>; readonly steps: number } => {
  const ends = part.filter(({ end }) => end >= whole.reached && end < Infinity).sort((a, b) => a.end - b.end)
  let steps = 0
  /** The first end not known to be valid, and the first known to be invalid. */
  let low = 0
  let high = ends.length - 1
  let middle = 0
  let wrong: Found | null = null
  while (wrong === null || low < high) {
    const found = search(model, upTo(part, ends[middle]!.end), stepsMax - steps)
    steps += found.steps
    if (found.answer === "unknown") return { failure: failureOf(partition, part, ends[0]!, whole.order, false), steps }
    if (found.answer === "yes") low = middle + 1
    else {
      high = middle
      wrong = found
    }
    middle = (low + high) >>> 1
  }
  const last = ends[high]!
  return { failure: failureOf(partition, upTo(part, last.end), last, wrong.order, true), steps }
}

const failureOf = <Input, Output>(
  partition: string,
  part: ReadonlyArray<Operation<Input, Output>>,
  last: Operation<Input, Output>,
  order: ReadonlyArray<number>,
  exact: boolean
): Failure<Input, Output> => {
  const placed = new Set(order)
  return {
    partition,
    prefix: before(part, last.end),
    last,
    exact,
    order: order.map((index) => part[index]!),
    unplaced: part.filter(({ end }, index) => end <= last.end && !placed.has(index))
  }
}

/** How many of an order's last operations are shown. */
const shownMax = 12

/** A multi-line description of the failure. */
export const describeFailure = <Input, Output, State>(
  model: Model<Input, Output, State>,
  { exact, last, order, partition, prefix, unplaced }: Failure<Input, Output>
): string => {
  const show = (operation: Operation<Input, Output>): string => `    ${showOperation(model, operation)}`
  const left = order.length - shownMax
  return [
    `${partition}: not linearizable.`,
    `  ${
      exact ? "The longest history from its start that is" : "A history from its start that is"
    } has ${prefix.length} operations; it ceases to be with the end of`,
    show(last),
    `  The longest order found until then has ${order.length} operations${
      left > 0 ? `, of which the last ${shownMax}` : ""
    }:`,
    ...order.slice(-shownMax).map(show),
    "  and no place for",
    ...unplaced.map(show)
  ].join("\n")
}
