/**
 * Who may be a node of a private cluster. The moderator's decisions are not in a room's log, because a healed partition
 * discards one side's log, and because a node must know them before it links. Nodes exchange and merge them instead.
 */
import { Schema } from "effect"
import { Count, Name, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"

/** A node's public key, in hex. */
export const NodeKey = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{64}$/))

/** The maximum number of members that a node remembers, of removals, and of moderators' locks. */
export const knownMax = 256
export const removalsMax = 256
export const locksMax = 32

/** One moderator's latest lock. `keys` are the nodes that it admits, or null once it has been lifted. */
export const Lock = Schema.Struct({
  by: NodeKey,
  /** Increases with each lock by this moderator. */
  number: Count,
  keys: Schema.NullOr(Schema.Array(NodeKey).pipe(Schema.maxItems(knownMax)))
})
export type Lock = typeof Lock.Type

/** Times are in milliseconds since 1970. */
export const Removal = Schema.Struct({ key: NodeKey, name: Name, atMs: Count })
export type Removal = typeof Removal.Type

/** The decisions of all moderators so far. */
export const Roster = Schema.Struct({
  locks: Schema.Array(Lock).pipe(Schema.maxItems(locksMax)),
  removals: Schema.Array(Removal).pipe(Schema.maxItems(removalsMax))
})
export type Roster = typeof Roster.Type

/** When a node became a member, or null if it has not met one yet. */
const Since = Schema.NullOr(Count)

export const Member = Schema.Struct({ key: NodeKey, peerId: PeerId, name: Name, sinceMs: Since })
export type Member = typeof Member.Type

/** Sent over each new link and after each change. `newestMs` is when the newest member that the sender knows joined. */
export const Report = Schema.Struct({
  roster: Roster,
  sinceMs: Since,
  newestMs: Count,
  /** Set by a tab that takes part in the directory of cards. */
  hasCard: optional(Schema.Literal(true)),
  /** For a peer that does not: the members in the sender's directory. */
  sighted: optional(Schema.Array(Member).pipe(Schema.maxItems(knownMax))),
  /** The roster is not in force yet. The receiver only shows it to this member, with which the sender has no link. */
  onlyFor: optional(PeerId)
})
export type Report = typeof Report.Type

/** What a node keeps across restarts. `members` includes the node itself. */
export const StoredMembers = Schema.Struct({
  roster: Roster,
  members: Schema.Array(Member).pipe(Schema.maxItems(knownMax))
})
export type StoredMembers = typeof StoredMembers.Type

/** A private cluster's members as one node sees them, oldest first. */
export const MemberList = Schema.Struct({
  isLocked: Schema.Boolean,
  members: Schema.Array(Schema.Struct({
    ...Member.fields,
    isSelf: Schema.Boolean,
    isOnline: Schema.Boolean,
    isModerator: Schema.Boolean
  })),
  removed: Schema.Array(Removal)
})
export type MemberList = typeof MemberList.Type
