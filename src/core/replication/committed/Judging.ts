/** Tries the requests that wait for one room of a committed log, without changing the room. */
import type { Outcome } from "../../../protocol/Committed.ts"
import { RuleTimeout } from "../../host/faults/TimeLimit.ts"
import type { Failure, Proposal, Verdict } from "../../host/faults/Trial.ts"
import type { RoomState } from "../../room/Room.ts"
import { type Context, draftsOf, type NodeRequest, type Slot } from "./Drafts.ts"

export interface Judgement {
  /** One for each request that was tried. The others have to wait. */
  readonly outcomes: ReadonlyArray<Outcome>
  readonly state: RoomState | null
  readonly trials: ReadonlyArray<Verdict>
}

/** Clients see only a verdict's last state, which must still have the receipts of all its requests. */
const requestsMax = 32

export const loopIn = ({ failures }: Verdict): Failure | undefined =>
  failures.find(({ thrown }) => thrown instanceof RuleTimeout)

/**
 * `decide` returns null for events that must not be tried now. Their request has no effect, and its sender repeats it. A
 * trial that runs out of time is the last.
 */
export const judge = (
  context: Context,
  slot: Slot,
  requests: ReadonlyArray<NodeRequest>,
  decide: (proposal: Proposal) => Verdict | null
): Judgement => {
  const outcomes: Array<Outcome> = []
  const trials: Array<Verdict> = []
  let { state } = slot
  for (const request of requests.slice(0, requestsMax)) {
    const drafts = draftsOf(context, { ...slot, state }, request)
    const isDecided = typeof drafts === "string" || drafts.length === 0
    const trial = isDecided ? null : decide({ ...slot, state, drafts, reign: context.reign })
    if (trial === null) {
      outcomes.push(typeof drafts === "string" ? drafts : "nothing")
      continue
    }
    trials.push(trial)
    outcomes.push(trial.isSeatRefused ? "refused" : trial.state === state ? "nothing" : "done")
    state = trial.state
    if (state?.ended === true || loopIn(trial) !== undefined) break
  }
  return { outcomes, state, trials }
}
