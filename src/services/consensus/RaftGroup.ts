/**
 * A Raft group with automatic membership. The nodes of a cluster discover each other, one founds a group, and the
 * others are added one at a time. Nodes that disappear are removed. When two groups meet, one is dissolved.
 */
import { Context, type Effect, type Stream } from "effect"
import type { Place } from "../../core/election/group/Reigning.ts"
import type { GroupId, PeerId } from "../../protocol/Ids.ts"
import type { Reign, ReignRef } from "../../protocol/Reign.ts"
import type { Watch } from "../node/Watch.ts"
import type { RaftLogService } from "./RaftLog.ts"
import type { Servers } from "./Servers.ts"

/** The latest committed note that a leader wrote to the group's log. */
export interface Note {
  /** The term of the leader that wrote it. */
  readonly term: number
  readonly body: Uint8Array
}

/** This node's state in its current group. */
export interface GroupStanding extends Place {
  readonly group: GroupId
  /** The group's log. It becomes unusable when this node moves to another group. */
  readonly log: RaftLogService
  /** The learners according to this node's log. Sorted, like `voters`. */
  readonly learners: ReadonlyArray<PeerId>
  readonly note: Note | null
  /** The groups that this one has replaced in forced recoveries. */
  readonly recovered?: ReadonlyArray<GroupId>
}

/** Lets the log's user control membership changes. All callbacks must be fast. */
export interface Guard {
  /** Called on the leader before a voter is added or removed. Returns whether this set of voters is allowed now. */
  readonly mayChange: (voters: ReadonlyArray<PeerId>) => boolean
  /**
   * Called on the leader before a node is admitted. Returns whether it may join now. `accepted` is the reign that the
   * node has accepted, and `given` is whether that reign's host has agreed to give it up.
   */
  readonly mayJoin: (accepted: ReignRef | null, given: boolean) => boolean
  /** The newest reign that this node has accepted. */
  readonly accepted: () => ReignRef | null
  /** This group's weight, which breaks a tie with another group that has as many voters. */
  readonly seq: () => number
  /** This group wins over any group whose `seq` is at most this, however many voters that has. */
  readonly outranksUpTo: () => number | undefined
  /** Whether any player is present. A group with one wins over a group without. */
  readonly seated: () => boolean
  /**
   * For data outside the log: the accepted reign, and the epoch that ordered the newest data. A node with a stake never
   * founds a group alone.
   */
  readonly stake: () => { readonly reign: Reign; readonly held: number } | undefined
  /** Whether this node is a host that has everything which earlier hosts acknowledged. */
  readonly isSynced: () => boolean
  /**
   * Runs after this node has left a group, or has paused as its leader. Once it completes, `stake` must not change until
   * the node resumes or enters another group.
   */
  readonly left: Effect.Effect<void>
}

export interface RaftGroupService {
  /** The current standing, or null if this node is not in a group. */
  readonly now: () => GroupStanding | null
  /** Emits the current standing, then each change in order. A slow subscriber misses the oldest changes. */
  readonly changes: Stream.Stream<GroupStanding | null>
  /** The same values as `changes`, delivered to an observer. */
  readonly watch: Watch<GroupStanding | null>
  /**
   * On the leader, appends a note of at most 16 KiB to the log. Returns false if that is not possible now. Once
   * committed, it is the group's note until a later leader writes another.
   */
  readonly note: (body: Uint8Array) => boolean
  /** Replaces the guard. Without a guard, membership changes whenever nodes come and go. */
  readonly guard: (guard: Guard) => Effect.Effect<void>
  /**
   * Forces recovery after an operator has decided that the missing voters are gone for good. The waiting node with the
   * newest log founds a new group, which all others join, including those that return. Returns false if there is a
   * majority.
   */
  readonly recover: Effect.Effect<boolean>
  /** Re-evaluates pending membership changes. Call it when the guard's answers may have changed. */
  readonly look: () => void
  readonly servers?: Servers
}

export class RaftGroup extends Context.Tag("hostless/RaftGroup")<RaftGroup, RaftGroupService>() {}
