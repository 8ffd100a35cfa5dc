/**
 * A node's progress in joining its group. It may have voted in an earlier run and forgotten that. So it votes, or asks
 * to become a voter, only once its log shows that its id was not a member when it was welcomed and was then added by a
 * committed entry.
 */
import type { Presence } from "../../../protocol/Group.ts"
import type { GroupId, PeerId } from "../../../protocol/Ids.ts"
import { type Configuration, isVoter } from "../../raft/Configuration.ts"

export interface Place {
  readonly configuration: Configuration
  /** The index of the entry that holds the configuration. */
  readonly configurationIndex: number
  /** The latest configuration that is known to be committed, and the index of its entry. */
  readonly committed: { readonly index: number; readonly configuration: Configuration } | null
  /** Entries up to this index may refer to an earlier incarnation of this node's id. It is -1 if none do. */
  readonly welcomedAt: number
}

export type Stage = "welcomed" | "learner" | "voter"

export const stageOf = (self: PeerId, { committed, configuration, configurationIndex, welcomedAt }: Place): Stage => {
  if (configurationIndex <= welcomedAt) return "welcomed"
  // A node is promoted to voter only after it has reported being a learner.
  if (isVoter(configuration, self)) return "voter"
  // A later, uncommitted entry must not take this back. The node may have been promoted without knowing, and the group
  // would then wait for its vote forever.
  const isAdded = committed !== null && committed.index > welcomedAt && committed.configuration.learners.includes(self)
  return isAdded && configuration.learners.includes(self) ? "learner" : "welcomed"
}

/**
 * Corrects the stage with the leader's own report (`sight`), which overrides this node's log because that may predate
 * its removal. `term` is the term of this node's log.
 */
export const heardStage = (
  self: PeerId,
  stage: Stage,
  group: GroupId,
  term: number,
  leader: PeerId | null,
  sight: Presence | null
): Stage => {
  const isOut = stage === "voter" && sight !== null && sight.leader === leader && sight.group === group
    && sight.term >= term && !sight.voters.includes(self) && !sight.learners.includes(self)
  return isOut ? "welcomed" : stage
}
