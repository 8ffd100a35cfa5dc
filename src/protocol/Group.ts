/**
 * The messages with which unconfigured nodes form one Raft group: each reports its current group and asks to join
 * another.
 */
import { Schema } from "effect"
import { Count, GroupId, Name, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { membersMax, Reign, ReignRef } from "./Reign.ts"

/** The maximum number of dissolved groups that a node remembers. */
export const dissolvedMax = 16

const Members = Schema.Array(PeerId).pipe(Schema.maxItems(membersMax))

/** Whether any player is present. */
const seated = Schema.Boolean

/** Decides which group survives when two meet (see `core/election/Weight`). The higher group id wins a tie. */
export const GroupWeight = Schema.Struct({ recoveries: Count, seated, voters: Count, seq: Count, group: GroupId })
export type GroupWeight = typeof GroupWeight.Type

/**
 * A node's share in a ticking match: its accepted reign, and the epoch that ordered the newest event in its logs (0 if
 * they are empty).
 */
export const Stake = Schema.Struct({ reign: Reign, held: Count })
export type Stake = typeof Stake.Type

/**
 * What a node's group has to lose.
 * - `founding`: it has never had a host.
 * - `unplayed`: the node is its host, and no room holds an action or an input.
 * - `played`: some room does.
 * - `unknown`: another member's rooms may.
 */
export const Phase = Schema.Literal("founding", "unplayed", "played", "unknown")
export type Phase = typeof Phase.Type

/**
 * Reports the sender's group (or null) and leader to every peer, on each change and periodically. Membership and weight
 * come from the sender's log, so only the leader's report is authoritative.
 */
export const Presence = Schema.TaggedStruct("presence", {
  group: Schema.NullOr(GroupId),
  term: Count,
  leader: Schema.NullOr(PeerId),
  voters: Members,
  learners: Members,
  seq: Count,
  seated,
  stake: optional(Stake),
  phase: Phase,
  /** The id from the cluster's founding. Unlike the group's id, it outlasts a recovery. */
  cluster: optional(GroupId),
  /** Set if the sender has deliberate membership. */
  isDurable: optional(Schema.Literal(true)),
  /** The newest reign that the sender has accepted, if it has no stake. */
  accepted: optional(ReignRef),
  /** The number of forced recoveries without a majority. */
  recoveries: Count,
  /** How up to date the sender's copy of the group is. Members of one group compare it lexicographically. */
  age: Schema.Tuple(Count, Count),
  /**
   * Groups that were dissolved by a committed entry or replaced in a forced recovery. Their remaining members must
   * leave.
   */
  dissolved: Schema.Array(GroupId).pipe(Schema.maxItems(dissolvedMax))
})
export type Presence = typeof Presence.Type

/**
 * Asks a leader for admission. Repeated until the sender's own log lists it as a voter. `stage` is one of:
 * - `fresh`: the sender has no state for this group, even if an earlier node with its id did.
 * - `welcomed`: it has a log but is not yet listed in it.
 * - `learner`: a committed entry in its log lists it as a learner.
 *
 * `accepted` is the newest reign it has accepted, and `given` is whether that reign's host has given it up for this
 * group.
 */
export const Join = Schema.TaggedStruct("join", {
  group: GroupId,
  stage: Schema.Literal("fresh", "welcomed", "learner"),
  accepted: Schema.NullOr(ReignRef),
  given: Schema.Boolean
})
export type Join = typeof Join.Type

/**
 * Lets the recipient start with an empty log. As of the committed `index`, no member of the group has its id. The
 * recipient counts as having voted for the sender in `term`.
 */
export const Welcome = Schema.TaggedStruct("welcome", { group: GroupId, term: Count, index: Count })

/** From one leader to another: by these weights, the recipient's group is the lighter of the two. */
export const Lighter = Schema.TaggedStruct("lighter", { lighter: GroupWeight, heavier: GroupWeight })

/** Tells the waiting node with the newest log that an operator has decided to continue without the missing voters. */
export const Recover = Schema.TaggedStruct("recover", { group: GroupId })

/** Invites the nodes of a match into a new group, whose voters are the members in the sender's `stake`. */
export const Regroup = Schema.TaggedStruct("regroup", { group: GroupId, stake: Stake })

/** An entry in the log of durable servers (see `core/election/group/Roster`). */
export const Roster = Schema.Struct({
  servers: Schema.Array(Schema.Struct({ id: PeerId, name: Name, address: Schema.NullOr(Schema.String) })),
  /** The servers whose vote an operator has taken away. */
  nonVoters: Members,
  /** A voter, and the learner that is taking its place. */
  replacing: Schema.NullOr(Schema.Struct({ voter: PeerId, by: PeerId }))
})
export type Roster = typeof Roster.Type

const RosterChange = Schema.Struct({ add: Schema.NullOr(PeerId), remove: Schema.NullOr(PeerId) })
export type RosterChange = typeof RosterChange.Type

/** Passes an operator's request on to the leader. Only durable servers get it. */
const ChangeVoters = Schema.TaggedStruct("change-voters", { group: GroupId, ...RosterChange.fields })

export const GroupMessage = Schema.Union(Presence, Join, Welcome, Lighter, Recover, Regroup, ChangeVoters)
export type GroupMessage = typeof GroupMessage.Type
