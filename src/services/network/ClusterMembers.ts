/**
 * Locks a private cluster and removes nodes from it. Only the moderator may: the founder or, once it has been away for
 * 30 s, the oldest member that is left. Every node keeps the decisions, so they do not depend on the host.
 */
import { Context, type Effect, Schema } from "effect"
import type { MemberList, StoredMembers } from "../../protocol/Members.ts"
import { DetailedError } from "../node/DetailedError.ts"

/**
 * `reason` is one of these:
 * - `open`: the cluster is not private.
 * - `moderator`: another node moderates, or the member to remove is older than this one.
 * - `unknown`: the text names no other member, or several.
 * - `removed`, `locked`: this node may no longer take part.
 */
export class MembersError extends DetailedError<MembersError>()("MembersError", {
  reason: Schema.Literal("open", "moderator", "unknown", "removed", "locked")
}) {}

/** The member to remove is older than the moderator, and would moderate again if it returned. */
export class OlderMemberError extends MembersError {}

/** Each decision completes when this node has stored it, and its peers have confirmed it or had 2 s to do so. */
export interface MembersService {
  readonly list: Effect.Effect<MemberList, MembersError>
  /** Admits only the members in `list`: those that are linked now, or were in the last ten minutes. */
  readonly lock: Effect.Effect<void, MembersError>
  /** Admits every node with the invitation again, unless its key has been removed. */
  readonly unlock: Effect.Effect<void, MembersError>
  /**
   * Removes the member with this name, id or start of an id, and locks the cluster. The member gets a second to hand
   * over and leave before its links are closed.
   */
  readonly remove: (member: string) => Effect.Effect<void, MembersError>
  /** Fails when this node has been removed or locked out. Stop the node then, or it continues on its own. */
  readonly excluded: Effect.Effect<never, MembersError>
}

export class ClusterMembers extends Context.Tag("hostless/ClusterMembers")<ClusterMembers, MembersService>() {}

export interface MembersStoreService {
  /** The contents when the node started. */
  readonly found: StoredMembers | null
  /** Replaces the contents. It reports its own failures, because the node must enforce a decision either way. */
  readonly save: (contents: StoredMembers) => Effect.Effect<void>
}

/** Where a node keeps the members and the moderator's decisions across restarts. By default it does not. */
export class MembersStore extends Context.Reference<MembersStore>()("hostless/MembersStore", {
  defaultValue: (): MembersStoreService | null => null
}) {}
