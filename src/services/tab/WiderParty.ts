/** What a tab needs beyond `ClusterMembers`, because it has no link with most members of its party. */
import { Context, type Effect, type Scope } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Member, MemberList } from "../../protocol/Members.ts"
import type { MembersError } from "../network/ClusterMembers.ts"

export class WiderParty extends Context.Tag("hostless/WiderParty")<WiderParty, {
  /** False for a node that has been removed or is locked out. */
  readonly admits: (peer: PeerId) => boolean
  readonly list: () => MemberList
  /** Locks the party to its members other than these, which get a moment to hand over. Only the moderator may. */
  readonly lockOut: (members: ReadonlyArray<Member>) => Effect.Effect<void, MembersError>
  /** How long `list` stays the same if nobody comes or goes. It is infinite while nobody is away. */
  readonly steadyForMs: () => number
  /** The linked members that have no card, which are Node processes. */
  readonly withoutCard: () => ReadonlyArray<Member>
  /** Replaces the members that count as online because they are in the directory. */
  readonly sight: (members: ReadonlyArray<Member>) => void
  /** Calls the listener when the members or the moderator's decisions may have changed, until the scope closes. */
  readonly onChange: (listener: () => void) => Effect.Effect<void, never, Scope.Scope>
}>() {}
