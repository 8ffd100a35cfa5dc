/** The instances of the model that are checked. `docs/architecture/promises.md` lists the same rules. */
import type { Bounds } from "./spin.ts"

export const small: Bounds = { NODES: 3, FOUNDERS: 3, EPOCHS: 3, MOVES: 1, FAULTS: 1 }
export const large: Bounds = { ...small, NODES: 4 }
export const longer: Bounds = { ...small, EPOCHS: 4, FAULTS: 0 }
export const powerCuts: Bounds = { ...small, POWER_CUTS: 1 }
export const longerPowerCuts: Bounds = { ...longer, POWER_CUTS: 1 }
export const servers: Bounds = { ...large, FAULTS: 0, SERVERS: 1 }
export const founding: Bounds = { ...small, model: "founding" }
export const rivals: Bounds = { ...founding, OPERATOR: 1 }
export const fiveFounders: Bounds = { ...founding, NODES: 5, EPOCHS: 2, FAULTS: 2 }
export const updates: Bounds = { ...small, model: "updates", EPOCHS: 3, MOVES: 1 }
export const longerUpdates: Bounds = { ...updates, EPOCHS: 4, MOVES: 2 }
export const pairs: Bounds = { ...small, model: "pair", EPOCHS: 2, FAULTS: 1 }

export interface Rule {
  /** The assertion that fails without the rule. */
  readonly breaks: string
  readonly within: Bounds
  /** What the mutant that removes the same rule from the code lacks. */
  readonly mutant: string
}

const rule = (breaks: string, mutant: string, within = small): Rule => ({ breaks, within, mutant })
const threeServers: Bounds = { ...small, FAULTS: 0, SERVERS: 1 }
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
  REMOVED_MEMBER: rule("lostEvent", "asking the last removed member when half of the logs are lost"),
  MOVES_ON_DISK: rule("lostEvent", "syncing an action before it is acknowledged", powerCuts),
  SKIPS_ON_DISK: rule("lostEvent", "syncing a skipped epoch", longerPowerCuts),
  KEEPS_VOTE: rule("onlyCopy", "keeping a stopped server's vote", threeServers),
  THREE_REMAIN: rule("onlyCopy", "keeping three voters", threeServers),
  FOUND_BY_MAJORITY: rule("twoClusters", "a majority for founding", founding),
  PLAY_NEVER_YIELDS: rule("discardedPlay", "keeping a cluster that has play", rivals),
  YIELD_AFTER_PAUSE: rule("discardedPlay", "pausing before a cluster yields", rivals),
  RECORD_WITH_MOVE: rule("lostEvent", "a state record with every move", updates),
  OWN_RULES_ONLY: rule("foreignEvent", "applying events only with their own rules", updates),
  RULES_IN_FORCE: rule("canaryDecides", "keeping the rules in force", updates),
  UNDO_ON_REQUEST: rule("lostEvent", "the operator's request for an undo", updates),
  WAITS_FOR_GRANT: rule("twoHosts", "a member's wait for the grant", pairs),
  GRANTS_ONCE: rule("twoHosts", "the witness granting only once", pairs),
  PARTNER_HOLDS: rule("lostEvent", "the host's wait for its partner", pairs)
}
