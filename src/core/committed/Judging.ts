/** Tries the requests that wait for one room of a committed log, without changing the room. */
import type { RoomVerdict, Ruling, Step } from "../../protocol/Committed.ts"
import { RuleTimeout } from "../faults/TimeLimit.ts"
import type { Failure, Proposal, Verdict } from "../faults/Trial.ts"
import { type Context, draftsOf, rulingOf, type Slot } from "./Drafts.ts"

export interface Judgement extends Pick<RoomVerdict, "count" | "rulings"> {
  /** Each with the index of its request. */
  readonly trials: ReadonlyArray<readonly [number, Verdict]>
}

/** Keeps a verdict well below the size of a command. */
const rulingsMax = 32

/** The request has no effect, and its sender repeats it. */
const dropped: Ruling = { events: [], failed: [], isRefused: false }

export const loopIn = ({ failures }: Verdict): Failure | undefined =>
  failures.find(({ thrown }) => thrown instanceof RuleTimeout)

/** `decide` returns null for events that must not be tried now. A trial that runs out of time is the last. */
export const judge = (
  context: Context,
  first: Slot,
  steps: ReadonlyArray<Step>,
  decide: (proposal: Proposal) => Verdict | null
): Judgement => {
  const rulings: Array<readonly [number, Ruling]> = []
  const trials: Array<readonly [number, Verdict]> = []
  let [slot, count] = [first, 0]
  while (count < steps.length && rulings.length < rulingsMax) {
    const at = count++
    const drafts = draftsOf(context, slot, steps[at]!)
    if (typeof drafts === "string" || drafts.length === 0) continue
    const trial = decide({ ...slot, drafts, reign: steps[at]!.reign })
    if (trial === null || trial.isUndecided) rulings.push([at, dropped])
    else if (trial.failures.length > 0 || trial.events.length < drafts.length) rulings.push([at, rulingOf(trial)])
    if (trial === null) continue
    trials.push([at, trial])
    if (trial.isUndecided || trial.state?.ended === true || loopIn(trial) !== undefined) break
    slot = { ...first, state: trial.state }
  }
  return { count, rulings, trials }
}
