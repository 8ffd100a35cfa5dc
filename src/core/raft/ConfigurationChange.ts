/**
 * Computes the next configuration, changing either one voter (dissertation, 4.1) or any number through a joint
 * configuration (Raft paper, section 6; dissertation, 4.3). The leader decides when a change is allowed.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { type Configuration, isJoint, membersMax } from "./Configuration.ts"

/** A node's new role. A change that already holds, or that removes an unknown node, has no effect. */
export interface Change {
  readonly _tag: "voter" | "learner" | "remove"
  readonly node: PeerId
}

export type ChangeRequest =
  /** Adds or removes at most one voter, and any number of learners. */
  | { readonly _tag: "simple"; readonly changes: ReadonlyArray<Change> }
  | { readonly _tag: "enter-joint"; readonly changes: ReadonlyArray<Change>; readonly autoLeave: boolean }
  | { readonly _tag: "leave-joint" }

export type ChangeRefusal =
  /** It would leave no voter. */
  | "no-voters"
  /** Majorities of configurations that differ by more than one voter need not overlap. */
  | "more-than-one-voter"
  /** The only change allowed in a joint configuration is to leave it. */
  | "joint"
  | "not-joint"
  | "too-many-members"

export type Changed =
  | { readonly _tag: "changed"; readonly configuration: Configuration }
  | { readonly _tag: "refused"; readonly reason: ChangeRefusal }

const refused = (reason: ChangeRefusal): Changed => ({ _tag: "refused", reason })

const changed = (configuration: Configuration): Changed =>
  configuration.voters.length + configuration.outgoing.length + configuration.learners.length > membersMax
    ? refused("too-many-members")
    : { _tag: "changed", configuration }

const sorted = (nodes: Iterable<PeerId>): ReadonlyArray<PeerId> => [...nodes].sort()

/** Applies the changes in order, leaving the outgoing voters untouched. */
const make = (configuration: Configuration, changes: ReadonlyArray<Change>): Configuration => {
  const voters = new Set(configuration.voters)
  const learners = new Set(configuration.learners)
  const learnersNext = new Set(configuration.learnersNext)
  for (const { _tag, node } of changes) {
    if (_tag === "learner" && learners.has(node)) continue
    voters.delete(node)
    learners.delete(node)
    learnersNext.delete(node)
    if (_tag === "voter") voters.add(node)
    if (_tag !== "learner") continue
    // An outgoing voter still votes until the joint configuration ends, so it cannot be a learner yet.
    if (configuration.outgoing.includes(node)) learnersNext.add(node)
    else learners.add(node)
  }
  return {
    ...configuration,
    voters: sorted(voters),
    learners: sorted(learners),
    learnersNext: sorted(learnersNext)
  }
}

const differ = ({ voters: before }: Configuration, { voters: after }: Configuration): number =>
  after.filter((node) => !before.includes(node)).length + before.filter((node) => !after.includes(node)).length

const leaveJoint = (before: Configuration): Changed =>
  isJoint(before)
    ? changed({
      voters: before.voters,
      outgoing: [],
      learners: sorted(new Set([...before.learners, ...before.learnersNext])),
      learnersNext: [],
      autoLeave: false
    })
    : refused("not-joint")

/** The configuration after a change, or the reason for refusing it. */
export const apply = (before: Configuration, request: ChangeRequest): Changed => {
  if (request._tag === "leave-joint") return leaveJoint(before)
  if (isJoint(before)) return refused("joint")
  if (request._tag === "simple") {
    const after = make(before, request.changes)
    if (after.voters.length === 0) return refused("no-voters")
    return differ(before, after) > 1 ? refused("more-than-one-voter") : changed(after)
  }
  const after = make({ ...before, outgoing: before.voters, autoLeave: request.autoLeave }, request.changes)
  return before.voters.length === 0 || after.voters.length === 0 ? refused("no-voters") : changed(after)
}
