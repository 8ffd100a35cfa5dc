/** The instances of the model that are checked. `docs/architecture/promises.md` lists the same rules. */
import type { Bounds } from "./spin.ts"

export const small: Bounds = { NODES: 3, FOUNDERS: 3, EPOCHS: 3, MOVES: 1, FAULTS: 1 }
export const large: Bounds = { ...small, NODES: 4 }
export const longer: Bounds = { ...small, EPOCHS: 4, FAULTS: 0 }

export interface Rule {
  /** The assertion that fails without the rule. */
  readonly breaks: string
  readonly within: Bounds
  /** What the mutant that removes the same rule from the code lacks. */
  readonly mutant: string
}

const rule = (breaks: string, mutant: string, within = small): Rule => ({ breaks, within, mutant })
const faultless: Bounds = { ...large, FAULTS: 0 }

export const rules: Readonly<Record<string, Rule>> = {
  FENCING: rule("lostEvent", "fencing"),
  SYNC_MAJORITY: rule("twoHosts", "a sync with a majority"),
  SYNC_AFTER_HANDOVER: rule("twoHosts", "a sync with a majority after a handover"),
  NEWEST_LOG: rule("lostEvent", "adopting the newest log"),
  INTACT_LOGS: rule("lostEvent", "discounting members that lost their logs (quorum)"),
  STORED_BY_MAJORITY: rule("lostEvent", "showing only states that a majority holds (quorum)"),
  FIRST_EVENT: rule(
    "lostEvent",
    "showing an older epoch's events only once a majority holds the new epoch's first (quorum)",
    longer
  ),
  ONE_AT_A_TIME: rule("twoHosts", "changing one member at a time", faultless),
  PREVIOUS_CHANGE: rule("twoHosts", "waiting until the previous change of members is on a majority", faultless),
  VOTER_HOLDS_LOG: rule("emptyVoter", "giving a vote only to a node that holds the log", faultless),
  OFFER_IS_FINAL: rule("successorBehind", "never resuming an epoch that was offered"),
  REMOVED_MEMBER: rule("lostEvent", "asking the last removed member when half of the logs are lost")
}
